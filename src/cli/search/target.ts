import type { Lesson } from '../../contract/lesson.ts'
import { readLab } from '../../lab/read-lab.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { isLessonName, runnableLesson } from '../../node/find-lessons.ts'
import { LESSON_DECIDES, readProject, type Project, type ReadProjectOptions } from '../../node/read-folder.ts'
import { withPackagesOrWarn } from '../../node/packages/provide-packages.ts'

export interface Target extends Project {
  /** The lesson whose solution is searched; null for a project. */
  lesson: Lesson | null
}

/** Reads a project's folder, or the solution of a lesson's folder. */
export async function readTarget(
  dir: string,
  { cluster, before = [] }: Pick<ReadProjectOptions, 'cluster' | 'before'> = {},
): Promise<Target> {
  if (!isLessonName(dir)) return { ...(await readProject(dir, { cluster, before })), lesson: null }
  if (cluster) throw new UsageError(LESSON_DECIDES)
  if (before.length > 0) throw new UsageError('--before: a lesson sets up its own lab. Leave the option out.')
  const { lesson, folder } = await runnableLesson(dir)
  const files = overlay(lesson.start, lesson.solution)
  const read = readLab(files)
  if (!read.lab) throw new UsageError(`the solution of ${dir} has no lab that can run:`, read.problems)
  return { files, checks: lesson.checks, lab: await withPackagesOrWarn(folder, files, read.lab), lesson }
}
