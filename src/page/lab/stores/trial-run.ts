import type { Action } from '../../../contract/review.ts'
import { runForLog, type TrialLog } from '../../../course/review/trial-log.ts'
import type { Lesson } from '../../shared/stores/contract.ts'
import type { ChecksPorts } from './checks.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import { readValidLab, buildRunRequest } from './run/request.ts'

/** Runs a trial on the learner's files in a separate lab. Rejects with a message for the learner. */
export type TrialRunner = (actions: readonly Action[]) => Promise<TrialLog>

/** Runs a trial on the learner's present files, while the learner's own run continues. */
export async function tryOut(
  actions: readonly Action[],
  lesson: Lesson,
  files: ProjectFiles,
  ports: ChecksPorts,
): Promise<TrialLog> {
  const { lab, problems } = await readValidLab(files, ports)
  if (lab === null)
    throw new Error(problems.map(({ file, line, message, help }) => `${file}:${line}: ${message} ${help}`).join(' '))
  const run = buildRunRequest(ports.newId(), files, lab, lesson.seeds[0] ?? 1)
  return runForLog(ports.runtime, run, actions, await ports.loadWorld(lesson.id))
}
