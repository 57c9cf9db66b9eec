import { selectServiceFiles, type Files, type RunLink } from '../../shared/stores/contract.ts'
import { applyEdits, computeFileEdits } from '../../shared/stores/files.ts'
import { filesAfter } from '../../lab/stores/run/past-run.ts'
import type { RunLinks } from '../../lab/stores/ports.ts'
import { FOLDER_LINK_ID } from '../../shared/stores/reserved-lesson-ids.ts'
import type { UiState } from '../../lab/stores/ui.ts'
import type { NewProject } from './types.ts'

/**
 * [PG3] Returns a link to a project. It is a link to a folder's run that also has the project's name, its checks and
 * any edits that the run has not seen. Without `run`, its lab starts afresh with `seed`.
 */
export function projectLink(
  { name, lesson, files }: NewProject,
  run: RunLink | { seed: number },
  { panel, cursor }: Pick<UiState, 'panel' | 'cursor'>,
  links: Pick<RunLinks, 'computeFilesDigest' | 'sandbox'>,
): RunLink {
  const link: RunLink =
    'commands' in run
      ? run
      : {
          lesson: FOLDER_LINK_ID,
          start: links.computeFilesDigest({}),
          edits: selectServiceFiles(files),
          seed: run.seed,
          sandbox: links.sandbox,
          commands: [],
          until: 0,
        }
  const known: Files = filesAfter(applyEdits({}, link.edits), link.commands)
  const view = { panel, isPast: cursor !== null || link.failure !== undefined }
  return {
    ...link,
    project: { name, ...(lesson === undefined ? {} : { lesson }), edits: computeFileEdits(known, files), view },
  }
}

/** Whether a link holds a run to replay, and not only a project. */
export const hasRun = ({ project, moment }: RunLink): boolean => project === undefined || moment !== undefined
