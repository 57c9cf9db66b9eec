import { isSameContent, type Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'

/**
 * Updates the files of a submission that the learner has left as an earlier starter had them. [D17] A milestone's
 * drafts stay, because the learner's design rests on them.
 */
export function withCurrentStarter(
  { lesson: { start, solution, milestone }, earlier = [] }: Pick<LoadedLesson, 'lesson' | 'earlier'>,
  files: Files,
): Files {
  const isUntouched = (path: string): boolean =>
    Object.hasOwn(start, path) &&
    !(milestone && Object.hasOwn(solution, path)) &&
    earlier.some((edition) => isSameContent(edition.start[path], files[path]))
  return Object.fromEntries(
    Object.entries(files).map(([path, file]) => [path, isUntouched(path) ? start[path]! : file]),
  )
}
