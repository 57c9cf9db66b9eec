import { diffArrays } from 'diff'
import { isEqual, formatJsonLine, type Value } from './parse-literals.ts'

export interface DiffLine {
  side: 'both' | 'expected' | 'actual'
  depth: number
  text: string
}

/** A longer run of equal items in a list is counted instead of shown. */
const SHOWN_EQUAL = 2

/** Compares two values member by member. A member that is equal, or only on one side, takes one line. */
export function jsonDiff(expected: Value | undefined, actual: Value | undefined, label = '', depth = 0): DiffLine[] {
  const line = (side: DiffLine['side'], value: Value | undefined): DiffLine[] =>
    value === undefined ? [] : [{ side, depth, text: label + formatJsonLine(value) }]
  const within = (open: string, lines: DiffLine[], close: string): DiffLine[] => [
    { side: 'both', depth, text: label + open },
    ...lines,
    { side: 'both', depth, text: close },
  ]
  if (isEqual(expected, actual)) return line('both', actual)
  if (Array.isArray(expected) && Array.isArray(actual)) return within('[', listDiff(expected, actual, depth + 1), ']')
  if (!(expected instanceof Map && actual instanceof Map))
    return [...line('expected', expected), ...line('actual', actual)]
  const keys = [...new Set([...expected.keys(), ...actual.keys()])]
  return within(
    '{',
    keys.flatMap((key) => jsonDiff(expected.get(key), actual.get(key), `${key}: `, depth + 1)),
    '}',
  )
}

function listDiff(expected: Value[], actual: Value[], depth: number): DiffLine[] {
  const changes = diffArrays(expected, actual, { comparator: isEqual })
  return changes.flatMap(({ added, removed, value: items }, i): DiffLine[] => {
    if (!added && !removed) {
      return items.length > SHOWN_EQUAL
        ? [{ side: 'both', depth, text: `\u2026 ${items.length} equal items` }]
        : items.flatMap((item) => jsonDiff(item, item, '', depth))
    }
    if (added && changes[i - 1]?.removed) return []
    // Items that take the place of others are compared with them.
    const gone = removed ? items : []
    const come = added ? items : changes[i + 1]?.added ? changes[i + 1]!.value : []
    return Array.from({ length: Math.max(gone.length, come.length) }, (_, at) =>
      jsonDiff(gone[at], come[at], '', depth),
    ).flat()
  })
}
