import type { EventOf } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import type { Span, TracesView } from './model.ts'
import { beginSpan, findParentSpan, endSpan, attachSpan, recordSpanWork } from './tree.ts'

type BusEvent = EventOf<'bus.produce' | 'bus.deliver' | 'bus.ack' | 'bus.requeue' | 'bus.dead' | 'bus.drop'>

/**
 * A message is a call for whose result nobody waits. It stays in its broker until a reader takes it and works on it.
 * The work of each reader is a span.
 */
export function applyBusEvent(state: TracesView, event: BusEvent): void {
  switch (event.kind) {
    case 'bus.produce':
      return produce(state, event)
    case 'bus.deliver':
      return deliver(state, event)
    case 'bus.ack':
      if (event.outcome === 'commit') return settle(state, event.from, event)
      if (event.outcome !== 'progress') finish(state, event, UNWANTED[event.outcome] ?? null, UNWANTED[event.outcome])
      return
    case 'bus.requeue':
      return finish(state, event, event.reason, 'requeued')
    case 'bus.dead':
      return finish(state, event, `dead-lettered: ${event.reason}`, 'dead-lettered')
    case 'bus.drop':
      return lose(state, event)
  }
}

const UNWANTED: Record<string, string> = { nack: 'sent back', reject: 'rejected', term: 'given up' }

const keyOf = ({ process, message }: BusEvent): string => `${process} ${message}`

function produce(state: TracesView, event: EventOf<'bus.produce'>): void {
  const { from, process, seq, t, channel, routing, aside } = event
  const span = attachSpan(
    state,
    beginSpan(state, 'message', { from, to: process }, { seq, start: t }),
    findParentSpan(state, from, t, { aside, isLoose: true }),
  )
  // [U119] RabbitMQ's default exchange has no name, and its routing key is the name of a queue.
  const name = channel || routing || 'default exchange'
  // Whether anybody wants the message is not known yet.
  Object.assign(span, { name, sentSeq: seq, end: t, endSeq: seq })
  state.messages.set(keyOf(event), { first: span, readers: new Map() })
}

function deliver(state: TracesView, event: EventOf<'bus.deliver'>): void {
  const { to, queue, seq, t, offset, system } = event
  const message = state.messages.get(keyOf(event))
  if (!message) return
  settle(state, to, event)
  const { first, readers } = message
  const again = readers.get(queue)
  const span =
    first.arrived === null
      ? first
      : attachSpan(state, beginSpan(state, 'message', first, { seq, start: again ? t : first.start }), first.parent)
  Object.assign(span, {
    to,
    name: first.name,
    sentSeq: first.sentSeq,
    arrived: t,
    end: null,
    endSeq: null,
    error: null,
  })
  readers.set(queue, span)
  recordSpanWork(state, span, t)
  // Kafka's readers report their position, not single messages. Readers of a channel that stores nothing do not report
  // anything.
  if (system === 'kafka' || (offset === undefined && system !== 'rabbitmq')) listOf(state.untold, to).push(span)
}

/** Ends the previous messages of a reader, because it continues with the next ones or reports its position. */
function settle(state: TracesView, process: string, { t, seq }: { t: Ns; seq: number }): void {
  const had = state.untold.get(process)
  if (!had || had.length === 0) return
  for (const span of had) if (span.arrived! < t) endSpan(state, span, { t: lastSignOf(span), seq }, null)
  state.untold.set(
    process,
    had.filter((span) => span.end === null),
  )
}

/** The last known time at which a span was being worked on. */
function lastSignOf({ arrived, children, lines }: Span): Ns {
  return Math.max(arrived!, lines.at(-1)?.t ?? 0, ...children.map((child) => child.end ?? 0))
}

function finish(
  state: TracesView,
  event: Exclude<BusEvent, { kind: 'bus.produce' | 'bus.deliver' }>,
  error: string | null,
  errorWord?: string,
): void {
  const span = state.messages.get(keyOf(event))?.readers.get(event.queue)
  if (span) endSpan(state, span, event, error, errorWord)
}

/** Handles a message that was removed without an ack. That matters only if no reader has had it. */
function lose(state: TracesView, event: EventOf<'bus.drop'>): void {
  const first = state.messages.get(keyOf(event))?.first
  if (first?.arrived === null && !/^(compaction|replaced)/.test(event.reason))
    Object.assign(first, { end: event.t, endSeq: event.seq, error: event.reason })
  else finish(state, event, event.reason)
}

function listOf<K, V>(map: Map<K, V[]>, key: K): V[] {
  let list = map.get(key)
  if (!list) map.set(key, (list = []))
  return list
}
