import type { Ns } from '../../../lib/time.ts'
import { listChildSpans, type Span } from '../../../views/reducers/index.ts'

/**
 * All requests of a run from top to bottom, each above those that it caused. They are stored as columns of numbers, so
 * that one quick pass finds the visible ones at any moment.
 */
export interface Lines {
  spans: Span[]
  depth: number[]
  start: Ns[]
  /** Infinity while the request is waiting. */
  end: Ns[]
  failed: boolean[]
  /** The index of the first line after a request and all those below it. */
  next: number[]
}

/** Later than any time in a log, but earlier than Infinity. */
export const LATEST: Ns = Number.MAX_VALUE

export function flattenSpans(roots: readonly Span[]): Lines {
  const lines: Lines = { spans: [], depth: [], start: [], end: [], failed: [], next: [] }
  const put = (span: Span, depth: number): void => {
    const place = lines.spans.push(span) - 1
    lines.depth.push(depth)
    lines.start.push(span.start)
    lines.end.push(span.end ?? Infinity)
    lines.failed.push(span.error !== null || (span.status ?? 0) >= 500)
    lines.next.push(0)
    for (const child of listChildSpans(span, LATEST)) put(child, depth + 1)
    lines.next[place] = lines.spans.length
  }
  for (const root of roots) put(root, 0)
  return lines
}

/**
 * Selects the visible lines: the state at `now`, without the contents of folded requests, and only the trees that
 * `wants` accepts.
 */
export interface LineFilter {
  now: Ns
  folded: ReadonlySet<number>
  wants: ((root: Span) => boolean) | null
}

export interface VisibleLines {
  /** The indexes of the visible lines. */
  places: number[]
  /**
   * The number of trees that contain a failed request, and of those that contain a waiting one, whether they are shown
   * or not.
   */
  failed: number
  waiting: number
}

export function selectVisibleLines(lines: Lines, look: LineFilter): VisibleLines {
  const shown: VisibleLines = { places: [], failed: 0, waiting: 0 }
  for (let root = 0; root < lines.spans.length; root = lines.next[root]!)
    if (lines.start[root]! <= look.now) showTree(lines, root, look, shown)
  return shown
}

function showTree(
  { spans, start, end, failed, next }: Lines,
  root: number,
  { now, folded, wants }: LineFilter,
  shown: VisibleLines,
): void {
  let [hasFailed, isWaiting] = [false, false]
  let visibleFrom = wants === null || wants(spans[root]!) ? root : Infinity
  for (let at = root; at < next[root]!;) {
    if (start[at]! > now) {
      at = next[at]!
      continue
    }
    if (end[at]! > now) isWaiting = true
    else if (failed[at]!) hasFailed = true
    if (at >= visibleFrom) {
      shown.places.push(at)
      if (folded.size > 0 && folded.has(spans[at]!.id)) visibleFrom = next[at]!
    }
    at++
  }
  if (hasFailed) shown.failed++
  if (isWaiting) shown.waiting++
}
