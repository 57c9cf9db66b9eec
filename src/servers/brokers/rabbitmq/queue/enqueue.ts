import { recordConfirm } from '../channel/confirms.ts'
import { fullQueue } from '../faults/queue-faults.ts'
import { isQuorum, type Broker, type Confirm, type Message, type Queue, type QueuedMessage } from '../state.ts'
import { emitDropped, emitRequeued } from '../events.ts'
import { deadLetter, deadLetterUnstored } from './dead-letter.ts'
import { dispatch } from './dispatch.ts'
import { computeMessageExpiry } from './expiry.ts'
import { insert, push, countReady, takeHead } from './message-deque.ts'

/** A full quorum queue accepts messages again below this share of its limit. */
const LOW_LIMIT = 0.8

/** Adds a message to a queue, and reports to the publisher whether the queue accepted it. */
export function enqueue(broker: Broker, queue: Queue, message: Message, confirm: Confirm | null): void {
  if (queue.held !== null) {
    queue.held.push({ message, confirm })
    return
  }
  if (fullQueue(broker, queue, message) || overflows(queue, message)) return refused(broker, queue, message, confirm)
  const { maxPriority } = queue.settings
  const stored: QueuedMessage = {
    message,
    position: queue.nextPosition++,
    priority: maxPriority === null ? 0 : Math.min(message.properties.priority ?? 0, maxPriority),
    expiresAt: computeMessageExpiry(broker, queue, message),
    redelivered: false,
    returns: 0,
    attempts: 0,
  }
  push(queue.lanes[stored.priority]!, stored)
  queue.bytes += message.body.length
  if (confirm !== null) recordConfirm(broker, confirm, true)
  dispatchAndTrim(broker, queue, true)
}

function refused(broker: Broker, queue: Queue, message: Message, confirm: Confirm | null): void {
  const { overflow } = queue.settings
  emitDropped(
    broker,
    queue,
    { message } as QueuedMessage,
    overflow === 'drop-head' ? 'there is no room' : 'its queue is full',
  )
  if (overflow === 'reject-publish-dlx') deadLetterUnstored(broker, queue, message)
  if (confirm !== null) recordConfirm(broker, confirm, false)
}

/**
 * Whether a queue that refuses new messages is full. A quorum queue notices only after it has accepted one message too
 * many.
 */
function overflows(queue: Queue, message: Message): boolean {
  const { overflow, maxLength, maxBytes } = queue.settings
  if (overflow === 'drop-head') return false
  if (isQuorum(queue)) return queue.refusing
  return countReady(queue) + 1 > (maxLength ?? Infinity) || queue.bytes + message.body.length > (maxBytes ?? Infinity)
}

/**
 * Returns messages to their old places in a queue. A quorum queue counts the returns, and puts such messages after
 * those returned earlier.
 */
export function requeue(broker: Broker, queue: Queue, many: QueuedMessage[], reason: string | null): void {
  for (const stored of many) {
    queue.unacked.delete(stored)
    stored.redelivered = true
    if (isQuorum(queue) && ++stored.returns > (queue.settings.deliveryLimit ?? Infinity)) {
      deadLetter(broker, queue, stored, 'delivery_limit')
      continue
    }
    if (reason !== null) emitRequeued(broker, queue, stored, reason)
    queue.bytes += stored.message.body.length
    // Without a delivery limit, the message would return to the head for ever, so it goes to the end of the queue.
    if (isQuorum(queue))
      push(queue.settings.deliveryLimit === null && reason === null ? queue.lanes[0]! : queue.returned, stored)
    else insert(queue.lanes[stored.priority]!, stored)
  }
  // A classic queue applies its limit before consumers get the returned messages.
  if (!isQuorum(queue)) limit(broker, queue)
  dispatchAndTrim(broker, queue)
}

/** Delivers what can be delivered, then removes messages over the limit from the head. */
export function dispatchAndTrim(broker: Broker, queue: Queue, fresh = false): void {
  dispatch(broker, queue, fresh)
  if (limit(broker, queue)) dispatch(broker, queue)
}

function limit(broker: Broker, queue: Queue): boolean {
  const { overflow, maxLength, maxBytes } = queue.settings
  if (queue.gone || (maxLength === null && maxBytes === null)) return false
  const over = (share = 1): boolean =>
    countReady(queue) > (maxLength ?? Infinity) * share || queue.bytes > (maxBytes ?? Infinity) * share
  if (overflow === 'drop-head') while (over()) deadLetter(broker, queue, takeHead(queue)!, 'maxlen')
  else if (isQuorum(queue)) queue.refusing = over() || (queue.refusing && over(LOW_LIMIT))
  return true
}
