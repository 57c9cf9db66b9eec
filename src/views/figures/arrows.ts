import type { LabEvent } from '../../contract/events.ts'
import type { Arrow } from '../../contract/figure.ts'
import type { Span, TracesView } from '../reducers/traces/model.ts'
import { listSpans, nameOf, serviceOf, toDrawnCall, toMs, type Window } from './calls.ts'

/** An arrow with its place in the log, which orders those of one instant. */
type Placed = Arrow & { seq: number }

/** Lists who sent what to whom. `among`: the services that take part, or none for all. */
export function listArrows(events: readonly LabEvent[], view: TracesView, window: Window, among: string[]): Arrow[] {
  const takesPart = (process: string): boolean => among.length === 0 || among.includes(serviceOf(view, process))
  return [
    ...listSpans(view, window).flatMap((span) => arrowsOfSpan(span, window)),
    ...withoutIdleCommits(events).flatMap((event) => (event.t < window.from ? [] : arrowsOfBus(event, window))),
  ]
    .filter(({ from, to }) => from !== '' && takesPart(from) && takesPart(to))
    .sort((a, b) => a.at - b.at || a.seq - b.seq)
    .map(({ seq: _seq, ...arrow }) => arrow)
}

/** A consumer of Kafka commits all its partitions again and again, whether or not it has read anything. */
function withoutIdleCommits(events: readonly LabEvent[]): LabEvent[] {
  const committed = new Map<string, unknown>()
  return events.filter((event) => {
    if (event.kind !== 'bus.ack' || event.outcome !== 'commit') return true
    const place = JSON.stringify([event.process, event.channel, event.queue, event.partition])
    const before = committed.get(place) ?? 0
    committed.set(place, event.offset)
    return event.offset !== before
  })
}

function arrowsOfSpan(span: Span, window: Window): Placed[] {
  const { kind, from, to, seq, endSeq } = span
  if (kind === 'message') return []
  const { start, end, result, is } = toDrawnCall(span, window)
  const request: Placed = { at: start, seq, from, to, label: nameOf(span), is: 'request' }
  if (is === 'unfinished' || (kind === 'statement' && is === 'ok')) return [request]
  const how = is === 'ok' ? 'response' : span.status === null && kind === 'call' ? 'missing' : 'error'
  return [request, { at: end, seq: endSeq ?? seq, from: to, to: from, label: result, is: how }]
}

function arrowsOfBus(event: LabEvent, window: Window): Placed[] {
  const { process: broker, seq } = event
  const when = { at: toMs(event.t, window), seq }
  switch (event.kind) {
    case 'bus.produce': {
      const label = `#${event.message} to ${event.channel || event.routing}`
      return [{ ...when, from: event.from, to: broker, label, is: 'request' }]
    }
    case 'bus.deliver': {
      const label = `message #${event.message}${event.attempt > 1 ? ' again' : ''}`
      return [{ ...when, from: broker, to: event.to, label, is: 'request' }]
    }
    case 'bus.ack': {
      const is = ['ack', 'commit', 'progress'].includes(event.outcome) ? 'response' : 'error'
      return [{ ...when, from: event.from, to: broker, label: event.outcome, is }]
    }
    default:
      return []
  }
}
