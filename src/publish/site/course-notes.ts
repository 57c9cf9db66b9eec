import type { LoadedLesson } from '../../contract/lesson.ts'
import { buildCatalogue } from '../../course/lesson/catalogue.ts'
import type { Course } from '../../course/lesson/course.ts'
import { countHints, createLeakFinder, type SolutionLeak } from '../../course/lesson/hide-solutions.ts'
import { plural } from '../../lib/plural.ts'
import { builtInEditions } from '../../course/lesson/edition-folders.ts'

/** What `build` tells the instructor about the site that it has made of a course. */

/** [D9] The lessons that the course's texts refer to in vain. Learners may miss what they teach. */
export function noteOnLinks(lessons: readonly LoadedLesson[]): string[] {
  const ids = [...new Set(lessons.flatMap(({ unlinked = [] }) => unlinked))].sort()
  if (ids.length === 0) return []
  const heading = 'The course leaves out these lessons, so the links to them are plain text:'
  return [[heading, ...ids.map((id) => `  ${id}`)].join('\n')]
}

/** [D8] Built-in lessons that the course puts before one that they build on. */
export function noteOnOrder(course: Course): string[] {
  const lessons = course.isListed ? buildCatalogue(course).flatMap((part) => part.lessons) : []
  return lessons.flatMap(({ id, buildsOn }, i) => {
    const later = lessons.slice(i + 1).filter((one) => buildsOn.includes(one.id))
    return later.length === 0 ? [] : [`${id} comes before its prerequisites: ${later.map((one) => one.id).join(', ')}.`]
  })
}

/** [D20] Built-in lessons that have changed since the edition that the course keeps. */
export function noteOnEditions({ lessons, editionOf }: Course): string[] {
  const count = lessons.filter(
    ({ id, isBuiltIn }) => isBuiltIn && builtInEditions().hasChanged(editionOf(id), id),
  ).length
  if (count === 0) return []
  return [
    `There is a newer edition of ${plural(count, 'built-in lesson')}. \`npx faultline editions\` shows what changes.`,
  ]
}

/** [D11] `published`: the same lessons without their solutions. */
export function notesOnSolutions(lessons: readonly LoadedLesson[], published: readonly LoadedLesson[]): string[] {
  const hintsIn = (some: readonly LoadedLesson[]): number => countHints(some.flatMap(({ lesson }) => lesson.prose))
  const removed = hintsIn(lessons) - hintsIn(published)
  const exposuresOf = createLeakFinder(published)
  const shown = lessons.flatMap(({ lesson }) => {
    const { of, found } = exposuresOf(lesson)
    const other = found.find((one) => one.lesson !== lesson.id)
    const places = found
      .filter((one) => one === other || one.lesson === lesson.id)
      .map((one, i) => `${one.lines}${i === 0 ? ` of ${of}` : ''} in ${placeText(one, lesson.id)}`)
    return places.length === 0 ? [] : [`      ${lesson.id}: ${places.join(', ')}`]
  })
  const sittings = published.filter(({ lesson }) => lesson.sitting?.tasks.length).map(({ lesson }) => lesson.id)
  const hints = removed === 0 ? '' : `, and leaves out ${plural(removed, 'hint')} with code`
  const lines = [
    `The site has no solutions${hints}. What it cannot hide:`,
    '  - The checks and their hints, because they run in the browser. Grade with --withheld checks as well.',
    ...(lessons.some(({ chosenBy }) => chosenBy !== undefined)
      ? ['  - The solutions of built-in lessons, because anybody who has Faultline can read them there.']
      : []),
    ...(sittings.length > 0
      ? [`  - The healthy platform and each task's change to it, which the page needs for ${sittings.join(', ')}.`]
      : []),
    ...(shown.length > 0 ? ['  - The lines of a solution that the course also shows elsewhere:', ...shown] : []),
  ]
  return [lines.join('\n')]
}

const placeText = ({ lesson, place }: SolutionLeak, own: string): string =>
  lesson === own ? `its ${place}` : `the ${place} of ${lesson}`
