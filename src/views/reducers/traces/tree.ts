import type { Aside, WorkedOn } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import { findWorkedOnExchange, closeInbound, inboundAt, emptyInbound, openInbound } from '../parent-request.ts'
import type { Span, TracesView } from './model.ts'

/** Creates a span that begins at `start` with the event `seq`. */
export function beginSpan(
  state: TracesView,
  kind: Span['kind'],
  ends: { from: string; to: string },
  { seq, start }: { seq: number; start: Ns },
): Span {
  const span: Span = {
    id: state.spans.length,
    kind,
    from: ends.from,
    to: ends.to,
    name: '',
    seq,
    sentSeq: null,
    endSeq: null,
    start,
    arrived: null,
    answered: null,
    end: null,
    status: null,
    error: null,
    fault: null,
    exported: null,
    workedUntil: null,
    parent: null,
    children: [],
    lines: [],
  }
  state.spans.push(span)
  return span
}

/** Adds a span to the tree, below the one that caused it or among the roots. */
export function attachSpan(state: TracesView, span: Span, parent: number | null): Span {
  span.parent = parent
  siblings(state, span).push(span)
  return span
}

/** Removes a span from the tree. It is one of the newest. */
export function detachSpan(state: TracesView, span: Span): void {
  const among = siblings(state, span)
  among.splice(among.lastIndexOf(span), 1)
}

const siblings = (state: TracesView, { parent }: Span): Span[] =>
  parent === null ? state.roots : state.spans[parent]!.children

export function endSpan(
  state: TracesView,
  span: Span,
  { t, seq }: { t: Ns; seq: number },
  error: string | null,
  errorWord?: string,
): void {
  if (span.end !== null) return
  span.end = t
  span.endSeq = seq
  span.error = error
  if (errorWord !== undefined) span.errorWord = errorWord
  state.ended.push(span)
  const work = workOf(state, span).get(span.to)
  if (work) closeInbound(work, span.id, t)
}

const workOf = (state: TracesView, { kind }: Span) => (kind === 'call' ? state.calls : state.reading)

/** Records that the called process works on a span from `from` on. */
export function recordSpanWork(state: TracesView, span: Span, from: Ns, trace = ''): void {
  const all = workOf(state, span)
  let work = all.get(span.to)
  if (!work) all.set(span.to, (work = emptyInbound()))
  openInbound(work, { exchange: span.id, from, trace })
}

/**
 * The span on which a process was working when it did something at `t`. The process usually reports this itself. If it
 * does not, the span is the only one that was open: a message, or a call if the log is older than these reports, or if
 * `isLoose`, because a library does the work in a task of its own.
 */
export function findParentSpan(
  state: TracesView,
  process: string,
  t: Ns,
  { aside, trace = '', isLoose = false }: { aside: Aside | undefined; trace?: string; isLoose?: boolean },
): number | null {
  if (aside?.work) return spanOf(state, aside.work)
  const call = state.isExact && !isLoose ? null : inboundAt(state.calls.get(process), t, trace)
  return call ?? inboundAt(state.reading.get(process), t, '')
}

function spanOf(state: TracesView, work: WorkedOn): number | null {
  state.isExact = true
  const id = findWorkedOnExchange(state.carried, work)
  // The request had not arrived when its caller gave up, but has arrived since.
  if (id !== null) state.spans[id]!.arrived ??= work[1]
  return id
}

/** Records work that continued after the caller had given up. */
export function recordUnwantedWork(state: TracesView, unwanted: NonNullable<Aside['unwanted']>): void {
  for (const [conn, by, until] of unwanted) {
    const id = spanOf(state, [conn, by])
    if (id !== null) state.spans[id]!.workedUntil = until
  }
}
