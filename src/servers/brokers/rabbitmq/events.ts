import { toLoggedBody } from '../../payload.ts'
import type { Binding, Broker, Channel, Consumer, Exchange, Message, Queue, QueuedMessage } from './state.ts'
import type { AmqpError } from './wire/errors.ts'
import type { Field, Table } from './wire/table.ts'

const system = 'rabbitmq'
type Detail = Record<string, string | number | boolean>

export const getChannelPeer = ({ io }: Broker, channel: Channel | null): string =>
  channel === null ? '' : io.peer(channel.connection.fd)

/** Formats the value of a header for people. */
export function formatHeaderValue({ type, value }: Field): string {
  if (type === 'table') return JSON.stringify(plainTable(value))
  if (type === 'array') return JSON.stringify(value.map(plain))
  return value instanceof Uint8Array ? toLoggedBody(value).text : String(value ?? '')
}
const plain = (field: Field): unknown =>
  field.type === 'table'
    ? plainTable(field.value)
    : field.type === 'array'
      ? field.value.map(plain)
      : typeof field.value === 'number' || typeof field.value === 'boolean'
        ? field.value
        : formatHeaderValue(field)
const plainTable = (table: Table): Record<string, unknown> =>
  Object.fromEntries(table.map(([key, field]) => [key, plain(field)]))
const details = (args: Table): Detail =>
  Object.fromEntries(
    args.map(([key, field]) => [
      key,
      typeof field.value === 'number' || typeof field.value === 'boolean' ? field.value : formatHeaderValue(field),
    ]),
  )

/** The properties that describe a message, by the names that clients use. Events list them among the headers. */
export const PROPERTIES = [
  ['contentType', 'content_type'],
  ['deliveryMode', 'delivery_mode'],
  ['priority', 'priority'],
  ['correlationId', 'correlation_id'],
  ['replyTo', 'reply_to'],
  ['expiration', 'expiration'],
  ['messageId', 'message_id'],
  ['type', 'type'],
  ['appId', 'app_id'],
] as const

export function emitPublished(
  { io }: Broker,
  message: Message,
  queues: string[],
  from: string,
  fd?: number,
  fault?: string,
): void {
  const { properties } = message
  io.emit(
    {
      kind: 'bus.produce',
      system,
      from,
      message: message.number,
      channel: message.exchange,
      routing: message.keys[0]!,
      queues,
      key: null,
      headers: [
        ...(properties.headers ?? []).map(([name, field]): [string, string] => [name, formatHeaderValue(field)]),
        ...PROPERTIES.flatMap(([name, label]): [string, string][] =>
          properties[name] === undefined ? [] : [[label, String(properties[name])]],
        ),
      ],
      body: toLoggedBody(message.body),
      ...(fault === undefined ? {} : { fault }),
    },
    fd,
  )
}

const placed = (queue: Queue, { message }: QueuedMessage) =>
  ({ system, message: message.number, channel: message.exchange, queue: queue.name }) as const

export function emitDelivered(broker: Broker, queue: Queue, stored: QueuedMessage, channel: Channel): void {
  broker.io.emit(
    { kind: 'bus.deliver', ...placed(queue, stored), to: getChannelPeer(broker, channel), attempt: stored.attempts },
    channel.connection.fd,
  )
}

export function emitSettled(
  broker: Broker,
  queue: Queue,
  stored: QueuedMessage,
  channel: Channel,
  outcome: 'ack' | 'nack' | 'reject',
): void {
  broker.io.emit(
    { kind: 'bus.ack', ...placed(queue, stored), from: getChannelPeer(broker, channel), outcome },
    channel.connection.fd,
  )
}

export function emitRequeued({ io }: Broker, queue: Queue, stored: QueuedMessage, reason: string): void {
  io.emit({ kind: 'bus.requeue', ...placed(queue, stored), reason })
}

export function emitDeadLettered(
  { io }: Broker,
  queue: Queue,
  stored: QueuedMessage,
  target: string,
  as: number,
  reason: string,
): void {
  io.emit({ kind: 'bus.dead', ...placed(queue, stored), target, as, reason })
}

export function emitDropped({ io }: Broker, queue: Queue, stored: QueuedMessage, reason: string): void {
  io.emit({ kind: 'bus.drop', ...placed(queue, stored), reason })
}

export function emitUnroutable({ io }: Broker, message: Message, reason: string): void {
  io.emit({ kind: 'bus.drop', system, message: message.number, channel: message.exchange, queue: '', reason })
}

type Change = 'created' | 'deleted'

export function emitExchange({ io }: Broker, exchange: Exchange, change: Change, by: string, fd?: number): void {
  io.emit(
    {
      kind: 'bus.channel',
      system,
      what: 'exchange',
      name: exchange.name,
      change,
      by,
      detail: { type: exchange.type, durable: exchange.durable, ...details(exchange.args) },
    },
    fd,
  )
}

export function emitBinding(
  { io }: Broker,
  exchange: Exchange,
  binding: Binding,
  change: Change,
  by: string,
  fd?: number,
): void {
  const name = `${exchange.name} -> ${binding.to}${binding.key === '' ? '' : ` (${binding.key})`}`
  io.emit(
    {
      kind: 'bus.channel',
      system,
      what: 'binding',
      name,
      change,
      by,
      detail: { source: exchange.name, [binding.kind]: binding.to, key: binding.key, ...details(binding.args) },
    },
    fd,
  )
}

export function emitQueue({ io }: Broker, queue: Queue, change: Change, by: string, fd?: number): void {
  const detail = {
    type: queue.settings.type,
    durable: queue.durable,
    ...(queue.owner === null ? {} : { exclusive: true }),
    ...(queue.autoDelete ? { 'auto-delete': true } : {}),
    ...details(queue.args),
  }
  io.emit({ kind: 'bus.channel', system, what: 'queue', name: queue.name, change, by, detail }, fd)
}

export function emitConsumer(broker: Broker, consumer: Consumer, change: Change): void {
  const { queue, tag, channel } = consumer
  const detail: Detail = {
    queue: queue.name,
    prefetch: consumer.prefetch,
    acknowledges: !consumer.noAck,
    ...(consumer.exclusive ? { exclusive: true } : {}),
    ...details(consumer.args),
  }
  broker.io.emit(
    { kind: 'bus.channel', system, what: 'consumer', name: tag, change, by: getChannelPeer(broker, channel), detail },
    channel.connection.fd,
  )
  if (queue.settings.singleActive)
    tellActive(broker, queue, change === 'created' ? 'a consumer came' : 'a consumer went')
}

/** Logs which consumer is active, for a queue that serves only one. */
function tellActive(broker: Broker, queue: Queue, reason: string): void {
  broker.io.emit({
    kind: 'bus.group',
    system,
    group: queue.name,
    generation: queue.epoch,
    state: queue.active === null ? 'Empty' : 'Single active consumer',
    reason,
    members: queue.consumers.map((consumer) => ({
      id: consumer.tag,
      process: getChannelPeer(broker, consumer.channel),
      owns: consumer === queue.active ? [queue.name] : [],
    })),
  })
}

export function emitLeader({ io, state }: Broker, queue: Queue, reason: string): void {
  const leader = queue.held === null ? state.config.node : ''
  io.emit({
    kind: 'bus.leader',
    system,
    channel: queue.name,
    partition: 0,
    leader,
    isr: [state.config.node],
    epoch: queue.epoch,
    reason,
  })
}

export function emitError({ io }: Broker, fd: number, error: AmqpError): void {
  io.emit({ kind: 'bus.error', system, to: io.peer(fd), code: error.word, detail: error.message }, fd)
}
