import { classifyCallError } from '../../contract/call-error-kinds.ts'
import { DONE, type DrawnCall, type Ms, type TraceRow } from '../../contract/figure.ts'
import { groupBy } from '../../lib/group-by.ts'
import { MS, type Ns } from '../../lib/time.ts'
import { outcomeAt, type Span, type TracesView } from '../reducers/traces/model.ts'

/** The part of a run that a figure shows. */
export interface Window {
  from: Ns
  to: Ns
}

export const toMs = (t: Ns, { from }: Window): Ms => Math.round(((t - from) / MS) * 100) / 100

export const serviceOf = ({ services }: TracesView, process: string): string => services.get(process) ?? process

/** Health checks and probes come from nobody in the lab. */
export const listSpans = (view: TracesView, window: Window): Span[] =>
  view.spans.filter(
    (span) =>
      span.start >= window.from &&
      (span.from === 'client' || (view.services.has(span.from) && span.from !== span.to) || span.kind === 'message') &&
      (span.parent === null ? view.roots : view.spans[span.parent]!.children).includes(span),
  )

export function toDrawnCall(span: Span, window: Window): DrawnCall {
  const outcome = outcomeAt(span, window.to)
  return {
    start: toMs(span.start, window),
    end: toMs(outcome === 'waiting' ? window.to : span.end!, window),
    ...(span.kind === 'message' && { taken: toMs(span.arrived ?? span.start, window) }),
    result: resultOf(span, outcome),
    is: outcome === 'waiting' ? 'unfinished' : outcome === 'ok' ? 'ok' : 'failed',
  }
}

function resultOf({ error, errorWord, grpcStatus, status }: Span, outcome: ReturnType<typeof outcomeAt>): string {
  if (outcome === 'waiting') return 'unfinished'
  if (outcome === 'gave up') return 'abandoned'
  if (error !== null) return errorWord ?? classifyCallError(error)?.cause ?? 'failed'
  return grpcStatus ?? (status === null ? DONE : String(status))
}

export const nameOf = ({ name }: Span): string => name || 'connect'

/** Makes the rows of a trace from these spans and all below them. */
export function listTraceRows(view: TracesView, spans: Span[], window: Window, depth = 0): TraceRow[] {
  const inOrder = spans.toSorted((a, b) => a.start - b.start)
  return [...groupBy(inOrder, (span) => `${serviceOf(view, span.to)} ${nameOf(span)}`).values()].flatMap((alike) => [
    {
      depth,
      service: serviceOf(view, alike[0]!.to),
      name: nameOf(alike[0]!),
      calls: alike.map((span) => toDrawnCall(span, window)),
    },
    ...listTraceRows(
      view,
      alike.flatMap(({ children }) => children),
      window,
      depth + 1,
    ),
  ])
}
