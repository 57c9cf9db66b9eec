import { join } from 'node:path'
import { namesOfChecks } from '../../contract/check-names.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { editionOf } from './archive/edition-of.ts'
import { listArchivedEditions, listBuiltInEditions } from './archive/history.ts'
import { builtInFolder, type Course, type CourseLesson } from './course.ts'
import { readFrontmatter } from './frontmatter.ts'

interface Origin {
  id: string
  files: Files
  isOwn: boolean
}

/** The first half reports a damaged archive itself. `half` only fills the gaps of old editions, which have their checks. */
function listArchivedChecks(id: string, isOwn: boolean, course: Course, half: Lesson): string[] {
  try {
    const editions = isOwn
      ? listArchivedEditions(course, { id, isBuiltIn: false }, editionOf(half))
      : listBuiltInEditions(id, Infinity)
    return editions.flatMap(({ checks }) => namesOfChecks(checks))
  } catch (error) {
    if (error instanceof UsageError) return []
    throw error
  }
}

/** Reads a first half, then the lesson from which that was split in its turn, and so on. */
async function readOrigins(
  id: string,
  isOwn: boolean,
  course: Course,
  read: (folder: string) => Promise<Files>,
  seen: readonly string[] = [],
): Promise<Origin[]> {
  const files = await read(isOwn ? join(course.folder, id) : builtInFolder(course, id))
  const origin = { id, files, isOwn }
  const from = readFrontmatter(getFileText(files, 'lesson.md') ?? '', 'lesson.md', []).data?.splitFrom
  if (from === undefined || seen.includes(from)) return [origin]
  const { own, builtIn } = course.available.lessons
  const isFromOwn = isOwn && own.includes(from)
  if (!isFromOwn && !builtIn.includes(from)) return [origin]
  return [origin, ...(await readOrigins(from, isFromOwn, course, read, [...seen, id]))]
}

/**
 * [D24] For the second half of a split lesson: a check that it has taken over, by which a pass of the whole is known.
 * What is wrong with its `splitFrom` is added to `problems`.
 */
export async function findMovedCheck(
  lesson: Lesson,
  files: Files,
  { isBuiltIn }: CourseLesson,
  course: Course,
  read: (folder: string) => Promise<Files>,
  problems: SourceProblem[],
): Promise<string | undefined> {
  const { id, splitFrom: from, added, checks } = lesson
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
  const origins = await readOrigins(from, isOwn, course, read)
  if (origins.some((origin) => origin.id === id))
    return refuse(`${from} is itself split from this lesson`, 'Remove `splitFrom` from the first half.')
  const first = origins[0]!.files
  const archived = origins.map((origin) => listArchivedChecks(origin.id, origin.isOwn, course, lesson))
  const paths = Object.keys(first).filter((path) => path.startsWith('checks/'))
  const kept = namesOfChecks(Object.fromEntries(paths.map((path) => [path, getFileText(first, path) ?? ''])))
  const taken = namesOfChecks(checks).filter((name) => !kept.includes(name) && archived[0]!.includes(name))
  // A check of the earliest origin's oldest edition is in the most passes.
  const moved = archived
    .toReversed()
    .flat()
    .find((name) => taken.includes(name))
  // A course may keep a built-in first half in the edition in which it was whole.
  if (moved !== undefined || !isOwn) return moved
  return refuse(
    `no check has moved here from an archived edition of ${from}, so its learners would lose half of their pass`,
    'Archive the whole lesson with `faultline archive` before you split it, and move checks under their old names.',
  )
}
