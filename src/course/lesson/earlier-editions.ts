import { EARLIER_EDITIONS, earlierEditionsSchema } from '../../contract/earlier-editions.ts'
import { isSame, textOf, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { EarlierEdition, LoadedLesson } from '../../contract/lesson.ts'

/** [D14] Reads a lesson's archive of editions; none if it has no archive. */
export function readEarlierEditions(files: Files, problems: SourceProblem[]): EarlierEdition[] {
  const text = textOf(files, EARLIER_EDITIONS)
  if (text === undefined) return []
  try {
    return earlierEditionsSchema.parse(JSON.parse(text)).editions
  } catch {
    const message = 'the archive of editions is damaged, or from a newer version of Faultline'
    const help = 'Restore it from version control, or update Faultline.'
    problems.push({ file: EARLIER_EDITIONS, line: 1, key: '', message, help })
    return []
  }
}

/** Updates the files of a submission that the learner has left as an earlier starter had them. */
export function withCurrentStarter(
  { lesson: { start }, earlier = [] }: Pick<LoadedLesson, 'lesson' | 'earlier'>,
  files: Files,
): Files {
  const isUntouched = (path: string): boolean =>
    Object.hasOwn(start, path) && earlier.some((edition) => isSame(edition.start[path], files[path]))
  return Object.fromEntries(
    Object.entries(files).map(([path, file]) => [path, isUntouched(path) ? start[path]! : file]),
  )
}
