import type { Ns } from '../../../lib/time.ts'
import { isOver, type Span } from './model.ts'

export interface Stretch {
  from: Ns
  to: Ns
}

/** The calls that a span has caused, as known at `now`, in the order of their start. */
export const listChildSpans = ({ children }: Span, now: Ns): readonly Span[] =>
  isSo(children, now)
    ? children
    : children.filter(({ start }) => start <= now).sort((a, b) => a.start - b.start || a.id - b.id)

/**
 * Whether all calls have begun, in this order. That is nearly always true, and copying each list would be the most
 * expensive part.
 */
function isSo(children: readonly Span[], now: Ns): boolean {
  for (let i = 0; i < children.length; i++) {
    const { start, id } = children[i]!
    const before = children[i - 1]
    if (start > now || (before !== undefined && (before.start > start || (before.start === start && before.id > id))))
      return false
  }
  return true
}

/** Until when the other side works on a span. This may be longer than anybody waits for it. */
export function workedUntil(span: Span, now: Ns): Ns {
  if (span.answered !== null && span.answered <= now) return span.answered
  if (!isOver(span, now)) return now
  if (span.error === null || span.kind !== 'call') return span.end!
  return Math.min(
    now,
    Math.max(
      span.end!,
      span.workedUntil ?? 0,
      span.lines.at(-1)?.t ?? 0,
      ...span.children.map(({ start, end }) => end ?? start),
    ),
  )
}

/** The period of a span, including work for which nobody waits any longer. */
const extent = (span: Span, now: Ns): Stretch => ({
  from: span.start,
  to: Math.max(isOver(span, now) ? span.end! : now, workedUntil(span, now)),
})

/** The period of a span and everything that it caused. */
export function wholeExtent(span: Span, now: Ns): Stretch {
  let { from, to } = extent(span, now)
  for (const child of listChildSpans(span, now)) to = Math.max(to, wholeExtent(child, now).to)
  return { from, to }
}

/** The period from a statement's first wait for a lock to its response; null if it has not waited by `now`. */
export function lockWait(span: Span, now: Ns): Stretch | null {
  const from = span.statement?.lock?.since
  return from === undefined || from > now ? null : { from, to: Math.max(from, workedUntil(span, now)) }
}

/** The periods in which the service that works on a span is busy itself and does not wait for others. */
export function ownWork(span: Span, now: Ns): Stretch[] {
  if (span.arrived === null || span.arrived > now) return []
  const own: Stretch[] = []
  let at = span.arrived
  const until = lockWait(span, now)?.from ?? workedUntil(span, now)
  for (const child of listChildSpans(span, now)) {
    if (child.kind === 'message') continue
    if (child.start > at) own.push({ from: at, to: Math.min(child.start, until) })
    at = Math.max(at, isOver(child, now) ? child.end! : now)
    if (at >= until) return own
  }
  own.push({ from: at, to: until })
  return own
}

/** A part of the time that a caller waited, and the reason. */
export interface PathSegment extends Stretch {
  span: Span
  /**
   * way: the network between the two, including connecting. work: the service itself. lock: a lock in the database.
   * lost: there was no response.
   */
  what: 'way' | 'work' | 'lock' | 'lost'
}

/**
 * The critical path: what the caller of a span was waiting for at each moment, calculated backwards from its end.
 * Everything else took no additional time.
 */
export function criticalPath(span: Span, now: Ns): PathSegment[] {
  const pieces: PathSegment[] = []
  const walk = (at: Span, until: Ns): void => {
    let t = Math.min(until, isOver(at, now) ? at.end! : now)
    const waits = listChildSpans(at, now)
      .filter(({ kind }) => kind !== 'message')
      .map((child) => ({ child, end: isOver(child, now) ? child.end! : now }))
      .sort((a, b) => a.end - b.end)
    for (let next = waits.pop(); next !== undefined; next = waits.pop()) {
      if (next.end > t || next.child.start >= t) continue
      pieces.push(...phases(at, next.end, t))
      walk(next.child, next.end)
      t = next.child.start
    }
    pieces.push(...phases(at, at.start, t))
  }
  walk(span, Infinity)
  return pieces.sort((a, b) => a.from - b.from)
}

/** Splits a period of a span in which the caller waited for none of its calls. */
function phases(span: Span, from: Ns, to: Ns): PathSegment[] {
  const { arrived, answered, error } = span
  const piece = (what: PathSegment['what'], a: Ns, b: Ns): PathSegment[] => {
    const [start, end] = [Math.max(a, from), Math.min(b, to)]
    return end > start ? [{ span, what, from: start, to: end }] : []
  }
  if (arrived === null) return piece(error === null ? 'way' : 'lost', from, to)
  const locked = span.statement?.lock?.since
  return [
    ...piece('way', span.start, arrived),
    ...piece('work', arrived, locked ?? answered ?? Infinity),
    ...(locked === undefined ? [] : piece('lock', locked, answered ?? Infinity)),
    ...(answered === null ? [] : piece('way', answered, Infinity)),
  ]
}
