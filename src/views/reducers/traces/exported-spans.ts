import type { Aside } from '../../../contract/events.ts'
import { MS, SECOND, type Ns } from '../../../lib/time.ts'
import type { Span, TracesView } from './model.ts'

/** How long a request may take to arrive. Older spans are not searched. */
const MAX_ARRIVAL_NS = 60 * SECOND

type ExportedSpan = NonNullable<Aside['spans']>[number]

/**
 * Adds the spans that a service has exported. A collector that passes them on, or a client that repeats an export,
 * sends the same ones again.
 */
export function addExportedSpans(state: TracesView, process: string, spans: readonly ExportedSpan[]): void {
  for (const one of spans) {
    const id = one.id ?? ''
    if (id !== '' && state.seen.has(id)) continue
    state.seen.add(id)
    const span = one.isServer
      ? requestOf(state, process, one.start)
      : one.isConsumer
        ? messageOf(state, process, one.start)
        : undefined
    if (!span) continue
    span.exported = { from: one.start, to: one.end, trace: one.trace, links: one.links ?? [], isCutOff: false }
    compare(state, span)
  }
}

/** The request that arrived when a span began. Exports arrive seconds later, so it is among the latest. */
function requestOf({ spans }: TracesView, process: string, start: Ns): Span | undefined {
  for (let i = spans.length - 1; i >= 0 && spans[i]!.start > start - MAX_ARRIVAL_NS; i--) {
    const span = spans[i]!
    if (span.to === process && span.arrived !== null && Math.abs(span.arrived - start) <= MS && span.exported === null)
      return span
  }
  return undefined
}

/**
 * The message that a consumer's span is about. Messages come together, and are handled one after the other: it is the
 * first that has none.
 */
function messageOf({ spans }: TracesView, process: string, start: Ns): Span | undefined {
  let first: Span | undefined
  for (let i = spans.length - 1; i >= 0 && spans[i]!.start > start - MAX_ARRIVAL_NS; i--) {
    const span = spans[i]!
    if (
      span.kind === 'message' &&
      span.to === process &&
      span.arrived !== null &&
      span.arrived <= start &&
      span.exported === null
    )
      first = span
  }
  return first
}

/**
 * Compares the traces of a span, of what it was made for, and of what was made for it. Any of them may have been
 * exported first.
 */
function compare(state: TracesView, span: Span): void {
  let above = span.parent === null ? undefined : state.spans[span.parent]
  while (above && above.exported === null) above = above.parent === null ? undefined : state.spans[above.parent]
  if (above) span.exported!.isCutOff = isCutOff(span, above)
  for (const below of exportedBelow(span)) below.exported!.isCutOff = isCutOff(below, span)
}

const isCutOff = ({ exported }: Span, above: Span): boolean =>
  exported!.trace !== above.exported!.trace && !exported!.links.includes(above.exported!.trace)

/** The nearest spans below this one that were exported. */
const exportedBelow = ({ children }: Span): Span[] =>
  children.flatMap((child) => (child.exported === null ? exportedBelow(child) : child))
