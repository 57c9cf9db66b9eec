import type { SourceProblem } from '../../contract/lab.ts'
import { lookUp, suggestionFor, type Library } from './lesson-names.ts'

interface Placed {
  id: string
  part: { id: string }
}

/** [D15] Returns the ids of the lessons that `further` in course.yaml names, alone or by their part. */
export function furtherStudyIn(
  names: readonly string[],
  lessons: readonly Placed[],
  lineOf: (index: number) => number,
  problems: SourceProblem[],
): Set<string> {
  const parts = [...new Set(lessons.map(({ part }) => part.id))]
  const ids = [...parts, ...lessons.map(({ id }) => id)]
  // A name may have the prefix of built-in lessons, or not: within one course, an id is unique.
  const library: Library = { own: ids, builtIn: ids }
  const named = names.flatMap((name, i) => {
    const found = lookUp(name, library).map(({ id }) => id)
    if (found.length === 1) return found
    const near = suggestionFor(name, { own: ids, builtIn: [] })
    const [message, help] =
      found.length > 1
        ? [`${name} can mean ${found.join(' or ')}`, 'Write one of these.']
        : [`the course has no part or lesson ${name}`, near ? `Did you mean ${near}?` : 'Remove it from `further`.']
    problems.push({ file: 'course.yaml', line: lineOf(i), key: '', message, help })
    return []
  })
  return new Set(lessons.filter(({ id, part }) => named.includes(id) || named.includes(part.id)).map(({ id }) => id))
}
