import { join } from 'node:path'
import { namesOfChecks } from '../../contract/check-names.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { archivedEditions } from './archive/lesson-entries.ts'
import { BUILT_IN_LESSONS, builtInFolder, type Course, type CourseLesson } from './course.ts'
import { readEarlierEditions } from './earlier-editions.ts'
import { readFrontmatter } from './frontmatter.ts'

/**
 * [D24] For the second half of a split lesson: a check that it has taken over, by which a pass of the whole is known.
 * What is wrong with its `splitFrom` is added to `problems`.
 */
export async function findMovedCheck(
  { id, splitFrom: from, added, checks }: Lesson,
  files: Files,
  { isBuiltIn }: CourseLesson,
  course: Course,
  read: (folder: string) => Promise<Files>,
  problems: SourceProblem[],
): Promise<string | undefined> {
  if (from === undefined) return undefined
  const refuse = (message: string, help: string): undefined => {
    const line = readFrontmatter(getFileText(files, 'lesson.md') ?? '', 'lesson.md', []).lineOf('splitFrom')
    problems.push({ file: 'lesson.md', line, key: 'splitFrom', message, help })
  }
  const { own, builtIn } = course.available.lessons
  const isOwn = !isBuiltIn && own.includes(from)
  if (from === id || !(isOwn || builtIn.includes(from)))
    return refuse(
      `there is no other lesson ${from}`,
      'Name the first half by its folder under lessons/, such as `splitFrom: 01-basics/02-errors`.',
    )
  if (added === undefined)
    return refuse('`splitFrom` needs `added`', 'Add the day of the split, such as `added: 2026-12-27`.')
  const first = await read(isOwn ? join(course.folder, from) : builtInFolder(course, from))
  const paths = Object.keys(first).filter((path) => path.startsWith('checks/'))
  const kept = namesOfChecks(Object.fromEntries(paths.map((path) => [path, getFileText(first, path) ?? ''])))
  const taken = namesOfChecks(checks).filter((name) => !kept.includes(name))
  // A check of the oldest edition is in the most passes.
  const inArchive = archivedEditions(join(isOwn ? course.folder : BUILT_IN_LESSONS, from), [])
  const archived = [...readEarlierEditions(first, []), ...inArchive].reverse()
  const moved = archived.flatMap((edition) => namesOfChecks(edition.checks)).find((name) => taken.includes(name))
  // A course may keep a built-in first half in the edition in which it was whole.
  if (moved !== undefined || !isOwn) return moved
  return refuse(
    `no check has moved here from an archived edition of ${from}, so its learners would lose half of their pass`,
    'Archive the whole lesson with `faultline archive` before you split it, and move checks under their old names.',
  )
}
