import { diffArrays } from 'diff'
import { linesOf, type Range } from '../lab/stores/track-lines.ts'

const IMPORT_OR_BLANK = /^(import\s|from\s+\S+\s+import\s|\s*$)/

/** The lines of `after` that are new, or before which others were removed. */
function listChangedLines(before: string, after: string): number[] {
  let next = 1
  return diffArrays(linesOf(before), linesOf(after)).flatMap(({ added, removed, value }) => {
    const first = next
    if (removed) return [first]
    next += value.length
    return added ? value.map((_, at) => first + at) : []
  })
}

/**
 * [U72] The line of `after` at which a comparison opens: the first change that the learner's text still lacks. One in
 * the place of their mistake comes before all others, and an import after them.
 */
export function findNeededLine(before: string, after: string, mine: string, place?: Range): number {
  const changed = listChangedLines(before, after)
  const lacking = new Set(listChangedLines(mine, after))
  const needed = changed.filter((line) => lacking.has(line))
  const lines = linesOf(after)
  return (
    needed.find((line) => place && place.from <= line && line <= place.to) ??
    needed.find((line) => !IMPORT_OR_BLANK.test(lines[line - 1] ?? '')) ??
    needed[0] ??
    changed[0] ??
    1
  )
}
