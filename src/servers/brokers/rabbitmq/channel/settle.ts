import { redeliverSometimes } from '../faults/queue-faults.ts'
import { deadLetter } from '../queue/dead-letter.ts'
import { requeue, dispatchAndTrim } from '../queue/enqueue.ts'
import { unblock } from '../queue/consumers.ts'
import type { Broker, Channel, Outcome, Queue, QueuedMessage, Unacked } from '../state.ts'
import { emitSettled } from '../events.ts'
import { refuse } from '../wire/errors.ts'

/** Settles one delivery, or all up to this one. In a transaction, this waits for the commit. */
export function settleDelivery(
  broker: Broker,
  channel: Channel,
  tag: number,
  multiple: boolean,
  outcome: Outcome,
): void {
  const unacked = collect(channel, tag, multiple)
  for (const delivery of unacked) channel.unacked.delete(delivery.tag)
  if (channel.tx === null) settleDeliveries(broker, channel, unacked, outcome)
  else channel.tx.settled.push({ outcome, unacked })
}

/** The deliveries that an acknowledgement covers. With `multiple`, tag 0 means all. */
function collect({ unacked }: Channel, tag: number, multiple: boolean): Unacked[] {
  if (multiple && tag === 0) return [...unacked.values()]
  const last = unacked.get(tag) ?? refuse('precondition_failed', `unknown delivery tag ${tag}`)
  return multiple ? [...unacked.values()].filter((unacked) => unacked.tag <= tag) : [last]
}

const WORD = { ack: 'ack', requeue: 'nack', discard: 'reject' } as const

export function settleDeliveries(broker: Broker, channel: Channel, unacked: Unacked[], outcome: Outcome): void {
  for (const [queue, stored] of byQueue(unacked)) {
    for (const message of stored) emitSettled(broker, queue, message, channel, WORD[outcome])
    settleIn(broker, queue, stored, outcome)
  }
  unblock(broker, channel)
}

/**
 * Groups deliveries by queue, without those of deleted queues and those that were returned by hand. Their consumers
 * have room for new messages again.
 */
function byQueue(unacked: Iterable<Unacked>): Map<Queue, QueuedMessage[]> {
  const queues = new Map<Queue, QueuedMessage[]>()
  for (const { consumer, queue, stored } of unacked) {
    if (consumer !== null) consumer.held--
    if (queue.gone || !queue.unacked.has(stored)) continue
    const list = queues.get(queue)
    if (list === undefined) queues.set(queue, [stored])
    else list.push(stored)
  }
  return queues
}

function settleIn(broker: Broker, queue: Queue, many: QueuedMessage[], outcome: Outcome): void {
  if (outcome === 'requeue') return requeue(broker, queue, many, null)
  for (const stored of many) {
    queue.unacked.delete(stored)
    if (outcome === 'discard') deadLetter(broker, queue, stored, 'rejected')
    else redeliverSometimes(broker, queue, stored)
  }
  dispatchAndTrim(broker, queue)
}

/** Returns all unacknowledged messages of a channel to their queues. */
export function recover(broker: Broker, channel: Channel, reason: string): void {
  const queues = byQueue(channel.unacked.values())
  channel.unacked = new Map()
  for (const [queue, stored] of queues) requeue(broker, queue, stored, reason)
  unblock(broker, channel)
}
