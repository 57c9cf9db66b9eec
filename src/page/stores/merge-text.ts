import { diffArrays } from 'diff'

/** Replaces the lines from `from` up to `to` of a text by `lines`. */
interface Change {
  from: number
  to: number
  lines: readonly string[]
}

/** Texts that differ in more lines would take too long to compare, so they count as changed as a whole. */
const MAX_CHANGED_LINES = 2000

/**
 * Merges the changes that two texts make to a common base, line by line. Returns null if the changes touch, because
 * then only a person can say what is meant. The result has the line endings of `mine`.
 */
export function mergeText(base: string, mine: string, theirs: string): string | null {
  const [common, own, other] = [base, mine, theirs].map((text) => text.replaceAll('\r\n', '\n').split('\n')) as [
    string[],
    string[],
    string[],
  ]
  const changes = [...changesOf(common, own), ...changesOf(common, other)].sort(
    (a, b) => a.from - b.from || a.to - b.to,
  )
  const merged: string[] = []
  let at = 0
  let last: Change | null = null
  for (const change of changes) {
    if (last !== null && isSameChange(last, change)) continue
    if (last !== null && change.from <= last.to) return null
    merged.push(...common.slice(at, change.from), ...change.lines)
    at = change.to
    last = change
  }
  merged.push(...common.slice(at))
  return merged.join(mine.includes('\r\n') ? '\r\n' : '\n')
}

const isSameChange = (a: Change, b: Change): boolean =>
  a.from === b.from && a.to === b.to && a.lines.join('\n') === b.lines.join('\n')

/** Returns the changes that lead from one text to the other. */
function changesOf(before: string[], after: string[]): Change[] {
  const parts = diffArrays(before, after, { maxEditLength: MAX_CHANGED_LINES })
  if (parts === undefined) return [{ from: 0, to: before.length, lines: after }]
  const changes: Change[] = []
  let at = 0
  for (const { added, removed, value } of parts) {
    const from = at
    if (!added) at += value.length
    if (!added && !removed) continue
    // Removed lines and the added lines next to them are one change.
    const last = changes.at(-1)?.to === from ? changes.pop()! : { from, lines: [] }
    changes.push({ from: last.from, to: at, lines: added ? [...last.lines, ...value] : last.lines })
  }
  return changes
}
