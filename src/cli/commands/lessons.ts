import { buildCatalogue, type CatalogueLesson, type CataloguePart } from '../../course/lesson/catalogue.ts'
import { BUILT_IN_LESSONS, readCourse } from '../../course/lesson/course.ts'
import { fullName, BUILT_IN_PREFIX, hasPrefix, resolveLessonName, shortName } from '../../course/lesson/lesson-names.ts'
import { partsOfCourse } from '../../course/lesson/lesson-order.ts'
import { plural } from '../../lib/plural.ts'
import { OK, formatFolderProblem } from '../../node/errors.ts'
import { builtInParts, courseAt, prefixProblemPaths } from '../../node/find-lessons.ts'
import { warn } from '../../node/warnings.ts'
import { dim, printLine, printJson, strong } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { searchLessons } from './search-lessons.ts'

export interface LessonsCommand {
  course: string
  json?: boolean
}

/** `faultline lessons [WORD...]`: lists the built-in lessons, then what the user's course consists of, or searches them. */
export function lessonsCommand(names: string[], { course, json }: LessonsCommand): number {
  if (!names.every(isMeantAsPart)) {
    searchLessons(names.join(' '), courseAt(course), json ?? false)
    return OK
  }
  const builtIn = names.length > 0 ? builtInParts(names) : buildCatalogue(readCourse(BUILT_IN_LESSONS))
  if (json) {
    const described = (parts: CataloguePart[], areBuiltIn: boolean): object[] =>
      parts.map((part) => ({
        ...part,
        lessons: part.lessons.map(({ isBuiltIn, buildsOn, ...lesson }) => ({
          ...lesson,
          built_in: areBuiltIn || isBuiltIn,
          builds_on: buildsOn,
        })),
      }))
    printJson({ built_in: described(builtIn, true), course: described(buildCatalogue(courseAt(course)), false) })
    return OK
  }
  for (const part of builtIn) sayBuiltIn(part, names.length > 0)
  if (names.length > 0) return OK
  printLine(
    '`npx faultline lessons PART` describes the lessons of a part, and `npx faultline lessons WORDS` searches their text.',
  )
  printLine('Choose them under `parts` in lessons/course.yaml (docs/teaching/COURSES.md).')
  const own = courseAt(course)
  if (own.isListed) sayCourse(buildCatalogue(own))
  for (const problem of prefixProblemPaths(own.folder, own.problems))
    warn(escapeControlChars(`warning: ${formatFolderProblem(problem)}`))
  return OK
}

const isMeantAsPart = (name: string): boolean =>
  name === 'faultline' ||
  hasPrefix(name) ||
  resolveLessonName(name, { own: [], builtIn: partsOfCourse(BUILT_IN_LESSONS) }).length > 0

const WIDTH = 40
const row = (name: string, { minutes, title }: CatalogueLesson): string =>
  escapeControlChars(`  ${name.padEnd(WIDTH)} ${String(minutes).padStart(3)} min  ${title}`)

function sayBuiltIn({ id, title, lessons }: CataloguePart, inDetail: boolean): void {
  printLine(`${strong(BUILT_IN_PREFIX + shortName(id))}  ${title}`)
  for (const lesson of lessons) {
    printLine(row(BUILT_IN_PREFIX + shortName(lesson.id), lesson))
    if (!inDetail) continue
    printLine(dim(`      ${lesson.summary}`))
    if (lesson.buildsOn.length > 0) printLine(dim(`      Builds on: ${lesson.buildsOn.map(shortName).join(', ')}`))
  }
  printLine('')
}

function sayCourse(parts: CataloguePart[]): void {
  printLine(`\nYour course has ${plural(parts.flatMap(({ lessons }) => lessons).length, 'lesson')}:`)
  for (const [i, { title, lessons }] of parts.entries()) {
    printLine(strong(escapeControlChars(`${i + 1} ${title}`)))
    for (const one of lessons) printLine(row(one.isBuiltIn ? fullName({ ...one, id: shortName(one.id) }) : one.id, one))
  }
}
