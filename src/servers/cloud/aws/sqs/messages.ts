import { toHex } from '../../../../lib/bytes.ts'
import { msToNs, nsToMs, SECOND } from '../../../../lib/time.ts'
import { explainOnce } from '../../../explain-once.ts'
import { hasRoomFor, QUEUES_FULL } from '../../queue-limit.ts'
import { uuid } from '../ids.ts'
import { readLineage } from '../recursion-detection.ts'
import { AwsError, type OperationContext } from '../service.ts'
import { parseRedrivePolicy, retention } from './attributes.ts'
import { emitDeadLettered, emitDelivered, emitDropped, emitRequeued, emitSent, emitSettled } from './events.ts'
import type { Message, Queue } from './types.ts'

/** A message's visibility timeout or delay is over. */
export interface VisibleDue {
  visible: string
  queue: string
}

export type NewMessage = Pick<Message, 'channel' | 'body' | 'attributes' | 'trace' | 'group' | 'deduplication'> & {
  delay: number
  number?: number
}

/**
 * Puts a message into a queue. `number`: the one that a topic gave it. FIFO: returns the earlier message instead, if it
 * was sent already.
 */
export function put(
  at: OperationContext,
  queue: Queue,
  { delay, number, ...content }: NewMessage,
  fault?: string,
): Pick<Message, 'id' | 'sequence'> {
  const { io, state } = at
  const known =
    content.deduplication === undefined ? undefined : findDuplicate(queue.recent, keyOf(queue, content), io.wall)
  if (known) return known
  const sequence = queue.isFifo ? String(queue.sequence++).padStart(20, '1') : undefined
  const message: Message = {
    ...content,
    id: uuid(io),
    number: number ?? ++state.messages,
    sent: io.wall,
    sequence,
    visibleAt: io.now + delay * SECOND,
    received: 0,
    firstReceived: null,
    receipt: null,
    timer: null,
    source: undefined,
    lineage: readLineage(at),
  }
  if (message.deduplication !== undefined)
    queue.recent.set(keyOf(queue, content), { id: message.id, sequence: sequence!, until: io.wall + DEDUPLICATION_MS })
  if (number === undefined) emitSent(at, message, [queue.name], fault)
  queue.messages.push(message)
  count(at, message, 1)
  if (delay > 0) wakeAt(at, queue, message)
  return message
}

/** With high throughput, ids count for each message group alone. */
const keyOf = ({ attributes }: Queue, { group, deduplication }: Pick<Message, 'group' | 'deduplication'>): string =>
  attributes['DeduplicationScope'] === 'messageGroup' ? `${group}\n${deduplication}` : deduplication!

/** How long a FIFO queue or topic remembers a deduplication id. */
export const DEDUPLICATION_MS = 300_000

/** The message that was sent with the same deduplication id. Forgets those that are too old. */
export function findDuplicate(
  recent: Queue['recent'],
  key: string,
  now: number,
): Pick<Message, 'id' | 'sequence'> | null {
  for (const [id, { until }] of recent) {
    if (until > now) break
    recent.delete(id)
  }
  return recent.get(key) ?? null
}

function count({ state: { queued } }: Pick<OperationContext, 'state'>, { body }: Message, change: 1 | -1): void {
  queued.messages += change
  queued.characters += change * body.length
}

/** Whether a further message would exceed the lab's limit. If so, the lab says that. */
export function isFull({ io, state }: Pick<OperationContext, 'io' | 'state'>, body: string): boolean {
  if (hasRoomFor(state.queued, body)) return false
  explainOnce(io, state, 'limit', QUEUES_FULL)
  return true
}

function wakeAt({ io }: Pick<OperationContext, 'io'>, queue: Queue, message: Message): void {
  if (message.timer !== null) io.cancel(message.timer)
  message.timer = io.at(message.visibleAt, { visible: message.id, queue: queue.name } satisfies VisibleDue)
}

export function becameVisible(at: Pick<OperationContext, 'io' | 'state'>, { visible, queue: name }: VisibleDue): void {
  const queue = at.state.queues.get(name)
  const message = queue?.messages.find(({ id }) => id === visible)
  if (!queue || !message) return
  message.timer = null
  if (message.receipt !== null) emitRequeued(at, queue, message)
}

/**
 * Takes up to `most` messages, which others do not see for `hidden` seconds. Those that were received too often become
 * dead letters. FIFO: a message that a consumer has holds back the later ones of its group. `hasRoom`: whether the
 * taker has room for one more.
 */
export function take(
  at: OperationContext,
  queue: Queue,
  most: number,
  hidden: number,
  to: string,
  hasRoom: (message: Message) => boolean = () => true,
): Message[] {
  expire(at, queue)
  const held = new Set<string>()
  const redrive = parseRedrivePolicy(queue)
  const taken: Message[] = []
  for (let i = 0; i < queue.messages.length && taken.length < most; i++) {
    const message = queue.messages[i]!
    if (message.visibleAt > at.io.now) {
      if (queue.isFifo) held.add(message.group!)
    } else if (!queue.isFifo || !held.has(message.group!)) {
      if (redrive && message.received >= redrive.most) {
        bury(at, queue, message, redrive.target)
        i--
      } else if (hasRoom(message)) taken.push(handOver(at, queue, message, hidden, to))
      else break
    }
  }
  return taken
}

function handOver(at: OperationContext, queue: Queue, message: Message, hidden: number, to: string): Message {
  message.received++
  message.firstReceived ??= at.io.wall
  message.receipt = btoa(`${message.id} ${message.received} ${toHex(at.io.random(16))}`)
  message.visibleAt = at.io.now + hidden * SECOND
  emitDelivered(at, queue, message, to)
  if (hidden > 0) wakeAt(at, queue, message)
  else emitRequeued(at, queue, message)
  return message
}

function bury(at: OperationContext, queue: Queue, message: Message, target: string): void {
  remove(at, queue, message)
  const grave = at.state.queues.get(target)
  if (!grave)
    return emitDropped(at, queue, message, `received ${message.received} times, and there is no queue ${target}`)
  const number = ++at.state.messages
  emitDeadLettered(at, queue, message, target, number)
  const letter: Message = {
    ...message,
    number,
    channel: target,
    received: 0,
    receivedBefore: (message.receivedBefore ?? 0) + message.received,
    firstReceived: null,
    receipt: null,
    timer: null,
    source: queue.arn,
  }
  emitSent({ ...at, fd: null, from: '' }, letter, [target])
  grave.messages.push(letter)
  count(at, letter, 1)
}

/**
 * A dead letter keeps the time at which it was first sent. Source:
 * https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html
 */
function expire(at: OperationContext, queue: Queue): void {
  // No message is older than the run.
  if (nsToMs(at.io.now) < retention(queue)) return
  const oldest = at.io.wall - retention(queue)
  for (const message of queue.messages.filter(({ sent }) => sent <= oldest)) {
    remove(at, queue, message)
    emitDropped(at, queue, message, 'older than the retention period')
  }
}

function remove(at: Pick<OperationContext, 'io' | 'state'>, queue: Queue, message: Message): void {
  if (message.timer !== null) at.io.cancel(message.timer)
  count(at, message, -1)
  message.timer = null
  queue.messages.splice(queue.messages.indexOf(message), 1)
}

export function purge(at: OperationContext, queue: Queue): void {
  for (const message of [...queue.messages]) {
    remove(at, queue, message)
    emitDropped(at, queue, message, 'purged')
  }
}

/**
 * The message of a receipt handle; null if it is gone, or was received again since. Throws for a text that is none.
 * Source: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_DeleteMessage.html ("the request
 * succeeds, but the message will not be deleted")
 */
function messageOf(queue: Queue, receipt: string): Message | null {
  const message = latestOf(queue, receipt)
  return message?.receipt === receipt ? message : null
}

/** The message of a receipt handle, even if it has a newer one. */
function latestOf(queue: Queue, receipt: string): Message | undefined {
  let id: string | undefined
  try {
    id = /^(\S{36}) \d+ \S{32}$/.exec(atob(receipt))?.[1]
  } catch {
    // No base64.
  }
  if (id === undefined)
    throw new AwsError('ReceiptHandleIsInvalid', `The input receipt handle "${receipt}" is not a valid receipt handle.`)
  return queue.messages.find((message) => message.id === id)
}

/** DeleteMessage. A FIFO queue refuses a handle whose visibility timeout is over. */
export function deleteMessage(at: OperationContext, queue: Queue, receipt: string): void {
  const message = queue.isFifo ? latestOf(queue, receipt) : undefined
  if (message && (message.receipt !== receipt || message.visibleAt <= at.io.now))
    throw new AwsError(
      'InvalidParameterValue',
      `Value ${receipt} for parameter ReceiptHandle is invalid. Reason: The receipt handle has expired.`,
    )
  settle(at, queue, receipt)
}

export function settle(at: OperationContext, queue: Queue, receipt: string, by = at.from): void {
  const message = messageOf(queue, receipt)
  if (!message) return
  remove(at, queue, message)
  emitSettled(at, queue, message, by, 'ack')
  deliverAgain(at, queue, message)
}

/** [F29] A message that was deleted comes back once, as it can on AWS if one of its servers was not reached. */
function deliverAgain(at: OperationContext, queue: Queue, message: Message): void {
  if (message.received !== 1) return
  for (const fault of at.io.faults('redelivery')) {
    const { channel, queue: name, delay = 1000 } = fault.spec
    if ((channel !== undefined && channel !== message.channel) || (name !== undefined && name !== queue.name)) continue
    if (!at.io.strikes(fault, `a message of ${queue.name} comes back`)) continue
    const again: Message = { ...message, receipt: null, timer: null, visibleAt: at.io.now + msToNs(delay) }
    queue.messages.unshift(again)
    count(at, again, 1)
    emitRequeued(at, queue, again, 'delivered again by a fault')
    if (delay > 0) wakeAt(at, queue, again)
    return
  }
}

/**
 * A message has not reached the consumer that it was for. That does not count as a delivery, and it can be received at
 * once.
 */
export function undoReceive(at: Pick<OperationContext, 'io'>, queue: Queue, receipt: string, why: string): void {
  const message = messageOf(queue, receipt)
  if (!message) return
  if (message.timer !== null) at.io.cancel(message.timer)
  if (--message.received === 0) message.firstReceived = null
  Object.assign(message, { receipt: null, timer: null, visibleAt: at.io.now })
  emitRequeued(at, queue, message, why)
}

export function changeVisibility(at: OperationContext, queue: Queue, receipt: string, seconds: number): void {
  const message = messageOf(queue, receipt)
  const refuse = (parameter: string, value: unknown, reason: string): AwsError =>
    new AwsError(
      'InvalidParameterValue',
      `Value ${String(value)} for parameter ${parameter} is invalid. Reason: ${reason}`,
    )
  if (!message || message.visibleAt <= at.io.now)
    throw refuse('ReceiptHandle', receipt, 'Message does not exist or is not available for visibility timeout change.')
  if (seconds > 43_200)
    throw refuse(
      'VisibilityTimeout',
      seconds,
      'Total VisibilityTimeout for the message is beyond the limit [43200 seconds]',
    )
  message.visibleAt = at.io.now + seconds * SECOND
  emitSettled(at, queue, message, at.from, seconds === 0 ? 'nack' : 'progress')
  if (message.timer !== null) at.io.cancel(message.timer)
  message.timer = null
  if (seconds > 0) wakeAt(at, queue, message)
}
