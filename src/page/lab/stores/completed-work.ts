import { computeFileEdits, type Lesson, type Verdict } from '../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import type { LessonProgress, PassedWork } from '../../shared/stores/ports.ts'
import type { LabPorts } from './ports.ts'

const hasSolution = ({ solution }: Lesson, files: ProjectFiles): boolean =>
  Object.keys(solution).length > 0 && Object.keys(computeFileEdits(files, { ...files, ...solution })).length === 0

/** [DF10] Whether the learner has passed with their own files, and is now only trying the model solution out. */
export const isTryingSolution = (lesson: Lesson, files: ProjectFiles, before: LessonProgress | undefined): boolean =>
  before?.aid === 'none' &&
  before.work !== undefined &&
  before.work.edition === lesson.edition &&
  hasSolution(lesson, files)

/** [A21] Nobody writes a milestone's solution letter for letter by chance, wherever they have found it. */
export const isCopyOfSolution = (lesson: Lesson, files: ProjectFiles): boolean =>
  lesson.milestone !== undefined && hasSolution(lesson, files)

/** Records the learner's work when every check has passed. */
export async function capturePassedWork(
  lesson: Lesson,
  files: ProjectFiles,
  { results }: Verdict,
  ports: Pick<LabPorts, 'links'>,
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
