import type { SourceProblem } from '../../contract/lab.ts'
import { builtInEditions } from './edition-folders.ts'
import { resolveLessonName, suggestLessonName } from './lesson-names.ts'
import type { CourseSettings } from './schema.ts'

/** The edition of each built-in lesson in a course. */
export type EditionLookup = (id: string) => number

/** [D20] Reads `edition` and `editions`. A course without them is from before there was a second edition. */
export function recordedEditions(
  { edition = 1, editions }: CourseSettings,
  builtIn: readonly string[],
  lineOf: (...path: string[]) => number,
  problems: SourceProblem[],
): EditionLookup {
  const report = (at: string[], message: string, help: string): void =>
    void problems.push({ file: 'course.yaml', line: lineOf(...at), key: at.join('.'), message, help })
  const known = (number: number, at: string[]): number => {
    // Only the archives know the latest edition, and they take a while to read.
    if (builtInEditions().isPublished(number)) return number
    const { latest } = builtInEditions()
    if (number <= latest) return number
    const help = 'Install the version of Faultline with which the course was made, or a later one.'
    report(at, `this version of Faultline has the built-in lessons only up to edition ${latest}, not ${number}`, help)
    return latest
  }
  // An autograder has no built-in lessons, and so no archive.
  if (builtIn.length === 0) return () => builtInEditions().latest
  const library = { own: [], builtIn }
  const ofLessons = new Map<string, number>()
  for (const [name, number] of Object.entries(editions ?? {})) {
    const [found, other] = resolveLessonName(name, library)
    if (found && !other) ofLessons.set(found.id, known(number, ['editions', name]))
    else {
      const near = found ? null : suggestLessonName(name, library)
      const help = near ? `Did you mean ${near}?` : 'Write a name that `npx faultline lessons` lists.'
      report(['editions', name], `${name} does not match exactly one built-in lesson`, help)
    }
  }
  const usual = known(edition, ['edition'])
  return (id) => ofLessons.get(id) ?? usual
}
