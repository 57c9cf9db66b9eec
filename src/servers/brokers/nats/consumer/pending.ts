import { MS, type Ns } from '../../../../lib/time.ts'
import { publishAdvisory } from '../api/advisories.ts'
import type { Broker, Consumer, StoredMessage, Stream } from '../state.ts'
import { countFrom, matchesFilters } from '../stream/store.ts'
import { emitDeadLettered, emitRequeued } from '../events.ts'
import { getFilterSubjects, markReady } from './consumer.ts'

/** The real server checks this much later than necessary. */
const LATE = MS

/** Handles a new message of the stream. */
export function onMessageStored(broker: Broker, stream: Stream, { subject }: StoredMessage): void {
  for (const consumer of stream.consumers.values()) {
    if (!matchesFilters(getFilterSubjects(consumer), subject)) continue
    consumer.left++
    markReady(broker, stream, consumer)
  }
}

/** Handles the removal of a message from the stream: its acknowledgement is no longer expected. */
export function forgetMessage(
  broker: Broker,
  stream: Stream,
  consumer: Consumer,
  { seq, subject }: StoredMessage,
): void {
  if (consumer.skipList !== null) {
    if (consumer.skipList.seqs.includes(seq)) consumer.left--
    consumer.skipList.seqs = consumer.skipList.seqs.filter((one) => one !== seq)
    if (consumer.skipList.seqs.length === 0) leaveSkipList(stream, consumer)
  } else if (seq >= consumer.nextSeq && matchesFilters(getFilterSubjects(consumer), subject)) consumer.left--
  if (!consumer.pending.has(seq)) return
  settle(consumer, seq)
  markReady(broker, stream, consumer)
}

export function leaveSkipList(stream: Stream, consumer: Consumer): void {
  consumer.nextSeq = consumer.skipList!.resume
  consumer.skipList = null
  consumer.left = countFrom(stream, consumer.nextSeq, getFilterSubjects(consumer))
}

/** After a purge, raises the consumer's floors to the first message that is left. */
export function onStreamPurged(broker: Broker, stream: Stream, consumer: Consumer): void {
  if (consumer.nextSeq < stream.first) consumer.nextSeq = stream.first
  if (consumer.pending.size === 0) raiseFloor(consumer)
  markReady(broker, stream, consumer)
}

/** Marks a message as settled. The floor rises to the last message before which all are settled. */
export function settle(consumer: Consumer, seq: number): void {
  const held = consumer.pending.get(seq)
  consumer.pending.delete(seq)
  consumer.again.delete(seq)
  unqueue(consumer, seq)
  if (held === undefined) return
  if (consumer.pending.size === 0) raiseFloor(consumer)
  else if (held.delivery === consumer.floor.consumer + 1) stepFloor(consumer, seq, held.delivery)
}

const raiseFloor = (consumer: Consumer): void => {
  Object.assign(consumer.floor, { consumer: consumer.nextDelivery - 1, stream: consumer.nextSeq - 1 })
}

/** Moves the floor to just before the next message that is still expected. */
function stepFloor(consumer: Consumer, seq: number, delivery: number): void {
  Object.assign(consumer.floor, { consumer: delivery, stream: seq })
  for (let next = seq + 1; next < consumer.nextSeq; next++) {
    const held = consumer.pending.get(next)
    if (held === undefined) continue
    Object.assign(consumer.floor, { consumer: held.delivery - 1, stream: next - 1 })
    return
  }
}

export function unqueue(consumer: Consumer, seq: number): void {
  const at = consumer.redeliver.indexOf(seq)
  if (at >= 0) consumer.redeliver.splice(at, 1)
}

/** Records a delivery that has to be acknowledged. */
export function trackDelivery(broker: Broker, stream: Stream, consumer: Consumer, seq: number, delivery: number): void {
  const { now } = broker.io
  const held = consumer.pending.get(seq)
  if (held === undefined) consumer.pending.set(seq, { delivery, at: now })
  else held.at = now
  const due = now + waitOf(consumer, seq) + LATE
  if (consumer.pendingTimer === null || consumer.pendingTimer.t > due) armPending(broker, stream, consumer, due)
}

/** How long to wait for an acknowledgement: AckWait, or the back-off step of this delivery. */
function waitOf({ config, again }: Consumer, seq: number): Ns {
  const { backoff, ack_wait = 0 } = config
  return backoff === undefined ? ack_wait : backoff[Math.min(again.get(seq) ?? 0, backoff.length - 1)]!
}

export function armPending({ io }: Broker, stream: Stream, consumer: Consumer, t: Ns): void {
  if (consumer.pendingTimer !== null) io.cancel(consumer.pendingTimer.id)
  consumer.pendingTimer = { t, id: io.at(t, { pending: [stream.config.name, consumer.name] }) }
}

/** Queues messages for another delivery if they were not acknowledged in time. */
export function checkPending(broker: Broker, stream: Stream, consumer: Consumer): void {
  const { io } = broker
  consumer.pendingTimer = null
  let next = Infinity
  const late: number[] = []
  for (const [seq, { at }] of [...consumer.pending]) {
    const due = at + waitOf(consumer, seq)
    if (due > io.now) next = Math.min(next, due)
    else if (!consumer.redeliver.includes(seq) && !isExhausted(broker, stream, consumer, seq)) late.push(seq)
  }
  for (const seq of late.sort((a, b) => a - b)) {
    emitRequeued(broker, stream, consumer, seq, 'not acknowledged within ack_wait')
    consumer.redeliver.push(seq)
    consumer.pending.get(seq)!.at = io.now
    next = Math.min(next, io.now + waitOf(consumer, seq))
  }
  if (late.length > 0) markReady(broker, stream, consumer)
  if (consumer.pending.size === 0) raiseFloor(consumer)
  else if (next !== Infinity) armPending(broker, stream, consumer, next + LATE)
  else armPending(broker, stream, consumer, io.now + (consumer.config.ack_wait ?? 0) + LATE)
}

/**
 * Whether a message has had its maximum number of deliveries. It stays in the stream, and an advisory reports it once.
 * The real server notices when it would deliver the message again. If only one delivery is allowed, it notices as soon
 * as the acknowledgement is late.
 */
function isExhausted(broker: Broker, stream: Stream, consumer: Consumer, seq: number): boolean {
  const deliveries = Math.max(1, consumer.again.get(seq) ?? 0)
  const most = consumer.config.max_deliver
  if (most <= 0 || deliveries < most) return false
  giveUp(broker, stream, consumer, seq, deliveries)
  return true
}

export function giveUp(broker: Broker, stream: Stream, consumer: Consumer, seq: number, deliveries: number): void {
  consumer.again.set(seq, deliveries)
  if (!consumer.pending.delete(seq)) return
  emitDeadLettered(broker, stream, consumer, seq, `delivered ${deliveries} times (max_deliver)`)
  publishAdvisory(broker, `CONSUMER.MAX_DELIVERIES.${stream.config.name}.${consumer.name}`, 'max_deliver', {
    stream: stream.config.name,
    consumer: consumer.name,
    stream_seq: seq,
    deliveries,
  })
  markReady(broker, stream, consumer)
}
