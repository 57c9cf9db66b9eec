import { SECOND } from '../../../../lib/time.ts'
import { AwsError, LATER, type DeferredAnswer, type OperationContext, type Input, type Output } from '../service.ts'
import { take } from './messages.ts'
import { md5Hex, md5OfAttributes, queueNotFoundError, getNumericAttribute, requireQueue } from './queue.ts'
import type { Message, Queue } from './types.ts'

/** A call has waited for messages as long as it wanted. */
export interface WaitDue {
  waited: number
}

function limited(name: string, value: number, least: number, most: number, reason: string): number {
  if (value < least || value > most)
    throw new AwsError('InvalidParameterValue', `Value ${value} for parameter ${name} is invalid. Reason: ${reason}`)
  return value
}

export function receiveMessage(at: OperationContext, input: Input): Output | typeof LATER {
  const queue = requireQueue(at, input['QueueUrl'])
  limited(
    'MaxNumberOfMessages',
    Number(input['MaxNumberOfMessages'] ?? 1),
    1,
    10,
    'Must be between 1 and 10, if provided.',
  )
  limited(
    'VisibilityTimeout',
    Number(input['VisibilityTimeout'] ?? 0),
    0,
    43_200,
    'Must be between 0 and 43200, if provided.',
  )
  const wait = limited(
    'WaitTimeSeconds',
    Number(input['WaitTimeSeconds'] ?? getNumericAttribute(queue, 'ReceiveMessageWaitTimeSeconds')),
    0,
    20,
    'Must be >= 0 and <= 20, if provided.',
  )
  const found = receive(at, queue, input)
  if (found.length > 0 || wait === 0 || at.fd === null) return outputOf(found)
  at.state.receivers.push({
    queue: queue.name,
    fd: at.fd,
    input,
    timer: at.io.at(at.io.now + wait * SECOND, { waited: at.fd } satisfies WaitDue),
  })
  return LATER
}

const receive = (at: OperationContext, queue: Queue, input: Input): Output[] =>
  take(
    at,
    queue,
    Number(input['MaxNumberOfMessages'] ?? 1),
    Number(input['VisibilityTimeout'] ?? getNumericAttribute(queue, 'VisibilityTimeout')),
    at.from,
  ).map((message) => shown(at, message, input))

const outputOf = (messages: readonly Output[]): Output => (messages.length > 0 ? { Messages: messages } : {})

/** Answers the calls that wait, if there are messages for them now. */
export const serveReceivers = (at: Pick<OperationContext, 'io' | 'state'>): DeferredAnswer[] =>
  [...at.state.receivers].flatMap(({ queue: name, fd, input }) => {
    const queue = at.state.queues.get(name)
    const found = queue ? receive({ ...at, fd, from: at.io.peer(fd), region: '', host: '' }, queue, input) : []
    if (queue && found.length === 0) return []
    removeReceiver(at, fd)
    return [{ fd, result: queue ? outputOf(found) : queueNotFoundError() }]
  })

export function onLongPollTimeout(at: Pick<OperationContext, 'io' | 'state'>, { waited }: WaitDue): DeferredAnswer {
  removeReceiver(at, waited)
  return { fd: waited, result: {} }
}

/** Forgets a call that waits. */
export function removeReceiver({ io, state }: Pick<OperationContext, 'io' | 'state'>, fd: number): void {
  for (const receiver of state.receivers) if (receiver.fd === fd) io.cancel(receiver.timer)
  state.receivers = state.receivers.filter((receiver) => receiver.fd !== fd)
}

/** What AWS tells of a message besides its content. */
export const systemAttributes = (
  { state }: Pick<OperationContext, 'state'>,
  message: Message,
): Record<string, string> =>
  Object.fromEntries(
    Object.entries({
      SenderId: state.account,
      SentTimestamp: String(message.sent),
      ApproximateReceiveCount: String((message.receivedBefore ?? 0) + message.received),
      ApproximateFirstReceiveTimestamp: String(message.firstReceived),
      SequenceNumber: message.sequence,
      MessageDeduplicationId: message.deduplication,
      MessageGroupId: message.group,
      AWSTraceHeader: message.trace,
      DeadLetterQueueSourceArn: message.source,
    }).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  )

/** A message with the attributes that the caller asked for. */
function shown(at: OperationContext, message: Message, input: Input): Output {
  const names = [input['AttributeNames'], input['MessageSystemAttributeNames']].flatMap(
    (list) => (list ?? []) as string[],
  )
  const wanted = (input['MessageAttributeNames'] ?? []) as string[]
  const system = Object.entries(systemAttributes(at, message)).filter(
    ([name]) => names.includes('All') || names.includes(name),
  )
  const attributes = Object.fromEntries(
    Object.entries(message.attributes).filter(([name]) =>
      wanted.some((one) => one === 'All' || one === name || (one.endsWith('.*') && name.startsWith(one.slice(0, -2)))),
    ),
  )
  return {
    MessageId: message.id,
    ReceiptHandle: message.receipt,
    MD5OfBody: md5Hex(message.body),
    Body: message.body,
    ...(system.length > 0 ? { Attributes: Object.fromEntries(system) } : {}),
    ...(Object.keys(attributes).length > 0
      ? { MessageAttributes: attributes, MD5OfMessageAttributes: md5OfAttributes(attributes) }
      : {}),
  }
}
