import { catalogueOf, type CatalogueLesson, type CataloguePart } from '../../course/lesson/catalogue.ts'
import { BUILT_IN_LESSONS, readCourse } from '../../course/lesson/course.ts'
import { fullName, PREFIX, shortName } from '../../course/lesson/lesson-names.ts'
import { plural } from '../../lib/plural.ts'
import { OK, problemText } from '../../node/errors.ts'
import { builtInParts, courseAt, problemsUnder } from '../../node/find-lessons.ts'
import { warn } from '../../node/warnings.ts'
import { dim, say, sayJson, strong } from '../output/print.ts'
import { plain } from '../../lib/terminal-text.ts'

export interface LessonsCommand {
  course: string
  json?: boolean
}

/** `faultline lessons [PART...]`: lists the built-in lessons, then what the user's course consists of. */
export function lessonsCommand(names: string[], { course, json }: LessonsCommand): number {
  const builtIn = names.length > 0 ? builtInParts(names) : catalogueOf(readCourse(BUILT_IN_LESSONS))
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
    sayJson({ built_in: described(builtIn, true), course: described(catalogueOf(courseAt(course)), false) })
    return OK
  }
  for (const part of builtIn) sayBuiltIn(part, names.length > 0)
  if (names.length > 0) return OK
  say('`npx faultline lessons PART` describes the lessons of a part.')
  say('Choose them under `parts` in lessons/course.yaml (docs/teaching/COURSES.md).')
  const own = courseAt(course)
  if (own.isListed) sayCourse(catalogueOf(own))
  for (const problem of problemsUnder(own.folder, own.problems)) warn(plain(`warning: ${problemText(problem)}`))
  return OK
}

const WIDTH = 40
const row = (name: string, { minutes, title }: CatalogueLesson): string =>
  plain(`  ${name.padEnd(WIDTH)} ${String(minutes).padStart(3)} min  ${title}`)

function sayBuiltIn({ id, title, lessons }: CataloguePart, inDetail: boolean): void {
  say(`${strong(PREFIX + shortName(id))}  ${title}`)
  for (const lesson of lessons) {
    say(row(PREFIX + shortName(lesson.id), lesson))
    if (!inDetail) continue
    say(dim(`      ${lesson.summary}`))
    if (lesson.buildsOn.length > 0) say(dim(`      Builds on: ${lesson.buildsOn.map(shortName).join(', ')}`))
  }
  say('')
}

function sayCourse(parts: CataloguePart[]): void {
  say(`\nYour course has ${plural(parts.flatMap(({ lessons }) => lessons).length, 'lesson')}:`)
  for (const [i, { title, lessons }] of parts.entries()) {
    say(strong(plain(`${i + 1} ${title}`)))
    for (const one of lessons) say(row(one.isBuiltIn ? fullName({ ...one, id: shortName(one.id) }) : one.id, one))
  }
}
