import type { Ns } from '../../../lib/time.ts'
import type { BrokerIo } from '../../message-broker.ts'
import type { Config, Account } from './config.ts'
import type { Settings } from './queue/settings.ts'
import type { Incoming } from './wire/frames.ts'
import type { Args } from './wire/methods.ts'
import type { Properties } from './wire/properties.ts'
import type { Field, Table } from './wire/table.ts'

/** The whole state of a RabbitMQ node with one virtual host, as the image creates it. */
export interface Rabbit {
  config: Config
  /** Created at the first start and kept. */
  account: Account
  connections: Map<number, Connection>
  exchanges: Map<string, Exchange>
  queues: Map<string, Queue>
  /** Channels that consume direct replies, by the last part of their reply address. */
  replies: Map<string, Channel>
  /** Dead letters that are not routed yet. */
  dead: { message: Message; reason: Death }[]
  /** Channels that have confirms to send before the step ends. */
  speaking: Channel[]
  /** The number of messages so far, which is also the number of the latest (SPEC B3). */
  messages: number
  told: string[]
}

export interface Connection {
  fd: number
  phase: 'handshake' | 'starting' | 'tuning' | 'opening' | 'running' | 'closed' | 'deaf'
  incoming: Incoming
  user: string
  /** The capabilities that the client has announced. */
  capabilities: string[]
  frameMax: number
  channelMax: number
  /** In seconds; 0 for none. */
  heartbeat: number
  channels: Map<number, Channel>
  timers: Partial<Record<'handshake' | 'beat' | 'listen' | 'end', number>>
  /**
   * Bytes sent and received, their numbers at the last heartbeat check, and how many checks in a row found nothing
   * received.
   */
  sent: number
  received: number
  sentThen: number
  receivedThen: number
  silent: number
  /** The connection published while memory is low, so the node no longer reads from it. */
  blocked: boolean
}

export interface Channel {
  number: number
  connection: Connection
  phase: 'starting' | 'running' | 'closing'
  openedAt: Ns
  /** A publish whose content has not fully arrived. */
  content: {
    method: Args<'basic.publish'>
    size: number
    properties: Uint8Array | null
    parts: Uint8Array[]
    left: number
  } | null
  /** The queue that an empty name means. */
  lastQueue: string
  prefetch: number
  globalPrefetch: number
  consumers: Map<string, Consumer>
  unacked: Map<number, Unacked>
  nextTag: number
  confirm: boolean
  /** The number of publishes that need an answer, and those that some queue has not handled yet. */
  published: number
  unconfirmed: Map<number, Confirm>
  /** Publishes to confirm or reject before the step ends. */
  confirmed: number[]
  rejected: number[]
  tx: Tx | null
  /** The timer that checks for late acknowledgements. */
  tick: number | null
  reply: { tag: string; key: string } | null
}

/** A publish that waits for the answers of its queues. */
export interface Confirm {
  channel: Channel
  sequence: number
  waiting: number
  refused: boolean
}

export interface Tx {
  publishes: RoutedMessage[]
  settled: { outcome: Outcome; unacked: Unacked[] }[]
  committing: boolean
  failed: boolean
}
export interface Publish {
  method: Args<'basic.publish'>
  properties: Uint8Array
  body: Uint8Array
}
/** A routed message. `sequence` is the number of the publish if it needs an answer, otherwise 0. */
export interface RoutedMessage {
  message: Message
  queues: Queue[]
  replies: string[]
  mandatory: boolean
  sequence: number
}
export type Outcome = 'ack' | 'requeue' | 'discard'

export interface Unacked {
  tag: number
  queue: Queue
  stored: QueuedMessage
  consumer: Consumer | null
  at: Ns
}

export interface Consumer {
  tag: string
  channel: Channel
  queue: Queue
  noAck: boolean
  exclusive: boolean
  prefetch: number
  priority: number
  args: Table
  /** Deliveries that the consumer has not settled. */
  held: number
  /** The consumer has left its queue's rotation until it has room again. */
  blocked: boolean
}

export interface Exchange {
  name: string
  type: ExchangeType
  durable: boolean
  autoDelete: boolean
  internal: boolean
  args: Table
  bindings: Binding[]
}
export const EXCHANGE_TYPES = ['direct', 'fanout', 'topic', 'headers'] as const
export type ExchangeType = (typeof EXCHANGE_TYPES)[number]

/** A binding from the exchange that contains it, to a queue or another exchange. */
export interface Binding {
  kind: 'queue' | 'exchange'
  to: string
  key: string
  args: Table
}

export interface Queue {
  name: string
  durable: boolean
  autoDelete: boolean
  /** The connection that owns an exclusive queue. */
  owner: number | null
  args: Table
  settings: Settings
  /**
   * Messages that can be delivered, with a deque for each priority. A quorum queue has a single one, and `returned` for
   * messages to deliver again.
   */
  lanes: MessageDeque[]
  returned: MessageDeque
  bytes: number
  nextPosition: number
  /** All consumers, in the order in which they subscribed. */
  consumers: Consumer[]
  /** The rotation of the consumers, by priority. */
  round: Consumer[]
  /** The single active consumer, or the exclusive one. */
  active: Consumer | null
  unacked: Set<QueuedMessage>
  ttlTimer: { id: number; at: Ns } | null
  expiryTimer: number | null
  /** Set when a quorum queue has reached its limit. It refuses messages until it is below it again. */
  refusing: boolean
  /** Messages published to a quorum queue while it has no leader; null if it has one. */
  held: { message: Message; confirm: Confirm | null }[] | null
  epoch: number
  gone: boolean
}

export interface Message {
  number: number
  exchange: string
  /** The routing key of the publish, then those from CC and BCC. */
  keys: string[]
  properties: Properties
  /** The encoded properties as received. */
  raw: Uint8Array
  body: Uint8Array
  persistent: boolean
  /** The message's deaths on this node, for x-death. RabbitMQ 4 ignores an x-death header from a client. */
  deaths: Field[]
}

export type Death = 'rejected' | 'expired' | 'maxlen' | 'delivery_limit'

/** A message in one queue. */
export interface QueuedMessage {
  message: Message
  position: number
  priority: number
  expiresAt: Ns | null
  redelivered: boolean
  /** How often the message was returned to the queue: x-delivery-count. */
  returns: number
  /** Deliveries from this queue. */
  attempts: number
}

/** What every part works on: access to the outside, and the state. */
export interface Broker {
  io: BrokerIo
  state: Rabbit
}

/** The name of a queue or exchange in error messages. */
export const describeResource = ({ state }: Broker, kind: 'queue' | 'exchange', name: string): string =>
  `${kind} '${name}' in vhost '${state.account.vhost}'`
export const isQuorum = (queue: Queue): boolean => queue.settings.type === 'quorum'

/**
 * Messages in the order of their positions, taken from the front. Taken ones stay in the array until they are half of
 * it.
 */
export interface MessageDeque {
  items: QueuedMessage[]
  head: number
}
