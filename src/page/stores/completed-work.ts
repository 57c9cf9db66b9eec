import { computeFileEdits, type Lesson, type Verdict } from './contract.ts'
import type { ProjectFiles } from './files.ts'
import type { PassedWork, StorePorts } from './ports.ts'

/** [A21] Nobody writes a milestone's solution letter for letter by chance, wherever they have found it. */
export const isCopyOfSolution = ({ milestone, solution }: Lesson, files: ProjectFiles): boolean =>
  milestone !== undefined &&
  Object.keys(solution).length > 0 &&
  Object.keys(computeFileEdits(files, { ...files, ...solution })).length === 0

/** Records the learner's work when every check has passed. */
export async function capturePassedWork(
  lesson: Lesson,
  files: ProjectFiles,
  { results }: Verdict,
  ports: Pick<StorePorts, 'links'>,
): Promise<PassedWork> {
  const { computeFilesDigest, sandbox } = await ports.links()
  const checks = results.map(({ id, title, seed, points, hash }) => ({ id, title, seed, points, hash }))
  return {
    edits: computeFileEdits(lesson.start, files),
    ...(lesson.edition !== undefined && { edition: lesson.edition }),
    version: computeFilesDigest({ ...lesson.start, ...lesson.checks }),
    sandbox,
    checks,
  }
}
