import { createTwoFilesPatch } from 'diff'
import { isSameContent, getFileText } from '../../contract/files.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Course } from '../../course/lesson/course.ts'
import { builtInEditions } from '../../course/lesson/edition-folders.ts'
import { resolveLessonName, BUILT_IN_PREFIX, shortName, suggestLessonName } from '../../course/lesson/lesson-names.ts'
import { plural } from '../../lib/plural.ts'
import { OK } from '../../node/errors.ts'
import { courseAt } from '../../node/find-lessons.ts'
import { editCourseFile } from '../new/course-list.ts'
import { placeSecondHalves, splitsSince, type Split } from '../new/split-lessons.ts'
import { dim, printLine, strong } from '../output/print.ts'

export interface EditionsCommand {
  course: string
  diff?: boolean
  adopt?: boolean
}

/** [D20] `faultline editions [LESSON...]`: shows what newer editions of a course's built-in lessons change. */
export function editionsCommand(names: string[], { course: dir, diff, adopt }: EditionsCommand): number {
  const course = courseAt(dir)
  const chosen = course.lessons.filter(({ isBuiltIn }) => isBuiltIn).map(({ id }) => id)
  if (chosen.length === 0)
    throw new UsageError(`${dir} is not a course with built-in lessons. Pass the course's folder with --course.`)
  const archive = builtInEditions()
  const asked = names.length > 0 ? names.map((name) => idOf(name, chosen)) : chosen
  const changed = [...new Set(asked)].filter((id) => archive.hasChanged(course.editionOf(id), id))
  const splits = splitsSince(course).filter(({ first }) => names.length === 0 || changed.includes(first))
  for (const id of changed) {
    sayChanges(id, course.editionOf(id), splits)
    // A whole course has over a thousand files.
    if (diff || names.length > 0) sayFiles(id, course.editionOf(id), diff === true)
    printLine('')
  }
  if (changed.length === 0)
    printLine(`No newer edition changes ${names.length > 0 ? 'these' : "the course's"} lessons.`)
  const isBehind = names.length === 0 && (course.settings.edition ?? 1) < archive.latest
  if (adopt && (changed.length > 0 || isBehind)) adoptLatest(course, names.length > 0 ? changed : null, splits)
  else if (changed.length > 0)
    printLine(
      `The course still uses ${changed.length === 1 ? 'its earlier edition' : 'their earlier editions'}. ` +
        `Add ${diff ? '' : '--diff to see every line, or '}--adopt to accept the changes.`,
    )
  return OK
}

function idOf(name: string, builtIn: string[]): string {
  const [found, other] = resolveLessonName(name, { own: [], builtIn })
  if (found && !other) return found.id
  const near = suggestLessonName(name, { own: [], builtIn })
  throw new UsageError(`${name} is not one of the course's built-in lessons.${near ? ` Did you mean ${near}?` : ''}`)
}

function sayChanges(id: string, edition: number, splits: readonly Split[]): void {
  const archive = builtInEditions()
  printLine(`${strong(BUILT_IN_PREFIX + shortName(id))}  edition ${edition} to ${archive.latest}`)
  for (const change of archive.changesSince(edition, id)) printLine(`  ${change}`)
  for (const { second } of splits.filter(({ first }) => first === id))
    printLine(
      `  This lesson was split in two. --adopt adds its second half, ${BUILT_IN_PREFIX}${shortName(second)}, to the course.`,
    )
}

function sayFiles(id: string, edition: number, withDiff: boolean): void {
  const archive = builtInEditions()
  const [before, after] = [edition, archive.latest].map((one) => archive.filesIn(one, archive.foldersOf(one, id)))
  const paths = Object.keys({ ...before, ...after })
    .filter((path) => !isSameContent(before![path], after![path]))
    .sort()
  for (const path of paths) {
    const [old, now] = [getFileText(before!, path) ?? '', getFileText(after!, path) ?? '']
    if (withDiff && old !== now)
      printLine(createTwoFilesPatch(path, path, old, now, '', '', { context: 2 }).replace(/^(Index.*\n)?=+\n/, ''))
    else printLine(dim(`    ${path.replace(`lessons/${id}/`, '')}`))
  }
}

/** `chosen`: null for the whole course. */
function adoptLatest(course: Course, chosen: string[] | null, splits: readonly Split[]): void {
  const { latest } = builtInEditions()
  const ids = chosen && [...chosen, ...splits.map(({ second }) => second)]
  const library = { own: [], builtIn: ids ?? [] }
  const replaced = Object.keys(course.settings.editions ?? {}).filter(
    (name) => resolveLessonName(name, library).length > 0,
  )
  editCourseFile(course, (document) => {
    if (ids === null) {
      document.delete('editions')
      document.set('edition', latest)
    }
    if (course.settings.editions === null) document.delete('editions')
    for (const name of replaced) document.deleteIn(['editions', name])
    for (const id of ids ?? []) document.setIn(['editions', BUILT_IN_PREFIX + id], latest)
    placeSecondHalves(document, course, splits)
    return true
  })
  printLine(
    `course.yaml now has edition ${latest} for ${ids === null ? 'all built-in lessons' : plural(ids.length, 'lesson')}.`,
  )
  if (ids === null && course.settings.editions) printLine('This replaces its per-lesson `editions`.')
  printLine(
    `To go back, restore the earlier number in course.yaml${splits.length > 0 ? ', and remove the second halves' : ''}.`,
  )
  printLine(
    'Next, build the site again, or restart the school and its workers. From then on, work is graded with the new checks.',
  )
}
