import type { Ns } from '../../../lib/time.ts'
import { wholeExtent, type Span, type TimeRange } from '../../../views/reducers/index.ts'
import { flattenSpans, selectVisibleLines, type Lines, type LineFilter } from './span-lines.ts'

/** A line of the list: a request, indented if another one caused it. */
export interface Row {
  span: Span
  depth: number
  hasMore: boolean
  isOpen: boolean
}

export function rowAt(
  { spans, depth, start, next }: Lines,
  place: number,
  { now, folded }: Pick<LineFilter, 'now' | 'folded'>,
): Row {
  const span = spans[place]!
  // The first child began before the others.
  const hasMore = next[place]! > place + 1 && start[place + 1]! <= now
  return { span, depth: depth[place]!, hasMore, isOpen: hasMore && !folded.has(span.id) }
}

/** Returns the rows of some requests at a moment: each with everything below it, except inside folded ones. */
export function buildTraceRows(roots: readonly Span[], folded: ReadonlySet<number>, now: Ns): Row[] {
  const lines = flattenSpans(roots)
  return selectVisibleLines(lines, { now, folded, wants: null }).places.map((place) =>
    rowAt(lines, place, { now, folded }),
  )
}

/** Returns the time range of these requests and all that they caused. */
export function computeRowsRange(rows: readonly Row[], now: Ns): TimeRange | null {
  let range: TimeRange | null = null
  for (const { span } of rows) {
    const { from, to } = wholeExtent(span, now)
    range = range === null ? { from, to } : { from: Math.min(range.from, from), to: Math.max(range.to, to) }
  }
  return range
}

/** The shortest visible time range. A bar of a microsecond would show nothing. */
const MIN_SPAN: Ns = 100_000

/**
 * Returns the time range of the axis for the rows in view. It stays the same while they fit and fill it, so that the
 * bars do not move with every new row.
 */
export function fitAxisRange(before: TimeRange | null, wanted: TimeRange): TimeRange {
  const span = Math.max(MIN_SPAN, wanted.to - wanted.from)
  if (before !== null && wanted.from >= before.from && wanted.to <= before.to && span > 0.4 * (before.to - before.from))
    return before
  // If the rows have just left the axis at one end, by growing or scrolling, they will probably continue that way, so
  // leave more space there.
  const isNear = before !== null && wanted.from <= before.to && wanted.to >= before.from
  const [earlier, later] = [
    isNear && wanted.from < before.from ? 0.4 : 0.02,
    isNear && wanted.to > before.to ? 0.4 : 0.04,
  ]
  return { from: Math.max(0, wanted.from - earlier * span), to: wanted.from + (1 + later) * span }
}
