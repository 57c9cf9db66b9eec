import type { SourceProblem } from '../../contract/lab.ts'
import { resolveLessonName, suggestLessonName, type Library } from './lesson-names.ts'

interface Placed {
  id: string
  folder: string
  part: { id: string }
}

/** The keys and indices that lead to a value in course.yaml. */
type KeyPath = (string | number)[]

/** Reads the names of parts and lessons in the lists of course.yaml. */
export interface NameReader {
  /** In the order of the course. */
  lessons: readonly Placed[]
  /** The lessons that a name stands for: one, or those of a part. A mistake is reported, and stands for none. */
  named(name: string, at: KeyPath): Placed[]
  /** The ids of the lessons that a list of names stands for, in the order of the course. */
  setOf(names: readonly string[], ...at: KeyPath): Set<string>
  report(at: KeyPath, message: string, help: string): []
}

export function createNameReader(
  lessons: readonly Placed[],
  lineOf: (...path: KeyPath) => number,
  problems: SourceProblem[],
): NameReader {
  const report: NameReader['report'] = (at, message, help) => {
    problems.push({ file: 'course.yaml', line: lineOf(...at), key: '', message, help })
    return []
  }
  const named: NameReader['named'] = (name, at) => {
    const ids = [...new Set(lessons.map(({ part }) => part.id)), ...lessons.map(({ id }) => id)]
    // A name may have the prefix of built-in lessons, or not: within one course, an id is unique.
    const library: Library = { own: ids, builtIn: ids }
    const found = resolveLessonName(name, library).map(({ id }) => id)
    if (found.length === 1) return lessons.filter(({ id, part }) => found.includes(id) || found.includes(part.id))
    if (found.length > 1) return report(at, `${name} can mean ${found.join(' or ')}`, 'Write one of these.')
    const near = suggestLessonName(name, { own: ids, builtIn: [] })
    const help = near ? `Did you mean ${near}?` : `Remove it from \`${at[0]}\`.`
    return report(at, `the course has no part or lesson ${name}`, help)
  }
  const setOf: NameReader['setOf'] = (names, ...at) => {
    const chosen = names.flatMap((name, i) => named(name, [...at, i]))
    return new Set(lessons.filter((one) => chosen.includes(one)).map(({ id }) => id))
  }
  return { lessons, named, setOf, report }
}
