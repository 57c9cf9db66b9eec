import { toLoggedBody, encodeUtf8 } from '../../../payload.ts'
import type { OperationContext } from '../service.ts'
import type { Message, Queue } from './types.ts'

/** What the event log is told of queues and their messages. */
const system = 'aws'
const placed = (queue: Queue, { number, channel }: Message) =>
  ({ system, message: number, channel, queue: queue.name }) as const
const fdOf = ({ fd }: Pick<OperationContext, 'fd'>): number | undefined => fd ?? undefined

export function emitSent(
  at: OperationContext,
  message: Pick<Message, 'number' | 'channel' | 'body' | 'group' | 'attributes'>,
  queues: readonly string[],
  fault?: string,
): void {
  const headers = Object.entries(message.attributes).map(
    ([name, { StringValue: text, BinaryValue: binary }]): [string, string] => [name, text ?? binary ?? ''],
  )
  at.io.emit(
    {
      kind: 'bus.produce',
      system,
      from: at.from,
      message: message.number,
      channel: message.channel,
      queues: [...queues],
      key: message.group ?? null,
      headers,
      body: toLoggedBody(encodeUtf8(message.body)),
      ...(fault === undefined ? {} : { fault }),
    },
    fdOf(at),
  )
}

export const emitDelivered = (at: OperationContext, queue: Queue, message: Message, to: string): void =>
  at.io.emit({ kind: 'bus.deliver', ...placed(queue, message), to, attempt: message.received }, fdOf(at))

export const emitSettled = (
  at: OperationContext,
  queue: Queue,
  message: Message,
  from: string,
  outcome: 'ack' | 'nack' | 'progress',
): void => at.io.emit({ kind: 'bus.ack', ...placed(queue, message), from, outcome }, fdOf(at))

export const emitRequeued = (
  { io }: Pick<OperationContext, 'io'>,
  queue: Queue,
  message: Message,
  reason = 'the visibility timeout is over',
): void => io.emit({ kind: 'bus.requeue', ...placed(queue, message), reason })

export const emitDeadLettered = (
  { io }: Pick<OperationContext, 'io'>,
  queue: Queue,
  message: Message,
  target: string,
  as: number,
): void =>
  io.emit({ kind: 'bus.dead', ...placed(queue, message), target, as, reason: `received ${message.received} times` })

export const emitDropped = (
  { io }: Pick<OperationContext, 'io'>,
  queue: Queue,
  message: Message,
  reason: string,
): void => io.emit({ kind: 'bus.drop', ...placed(queue, message), reason })

export function emitQueue(
  at: OperationContext,
  { name, isFifo, attributes }: Queue,
  change: 'created' | 'changed' | 'deleted',
): void {
  const { VisibilityTimeout: visibility = '', RedrivePolicy: redrive } = attributes
  const detail = {
    kind: isFifo ? 'FIFO' : 'standard',
    'visibility timeout': `${visibility} s`,
    ...(redrive ? { 'dead letters': redrive } : {}),
  }
  at.io.emit({ kind: 'bus.channel', system, what: 'queue', name, change, by: at.from, detail }, fdOf(at))
}
