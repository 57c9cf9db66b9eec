import type { Ns } from '../../../lib/time.ts'
import type { BrokerIo } from '../../message-broker.ts'
import type { Config } from './config.ts'
import type { Parser } from './wire/parser.ts'
import type { Stamp } from './time.ts'
import type { ConsumerConfig } from './consumer/config.ts'
import type { StreamConfig } from './stream/config.ts'
import type { ApiError } from './api/errors.ts'

/** The whole state of a NATS server. */
export interface Nats {
  config: Config
  serverId: string
  clients: Map<number, Client>
  nextClient: number
  subs: Map<number, Sub>
  nextSub: number
  interest: Interest
  streams: Map<string, Stream>
  /** The number of JetStream API requests so far, and of those answered with an error. */
  api: { total: number; errors: number }
  /** The number of messages so far, which is also the number of the latest (SPEC B3). */
  messages: number
  /**
   * Connections with output, and consumers that may have something to deliver. Both are handled before the step ends.
   */
  dirty: number[]
  ready: [stream: string, consumer: string][]
  /**
   * Messages that the server itself publishes (advisories, republished messages). They go to streams and subscribers
   * after the current operation.
   */
  queued: Message[]
  told: string[]
}

/** The subscriptions to a subject, by their ids. */
interface Interest {
  literal: Map<string, number[]>
  wild: { id: number; tokens: string[] }[]
}

export interface Client {
  /** The number of the connection, which clients see as client_id. */
  id: number
  parser: Parser
  options: ClientOptions
  connected: boolean
  /** Subscriptions by the number that the client gave them. */
  subs: Map<string, number>
  /** Data that the link has not accepted yet. */
  out: Uint8Array[]
  outBytes: number
  /** Set while the link accepts nothing: the bytes that have to leave, and the timer for that. */
  blocked: { bytes: number; timer: number } | null
  authTimer: number | null
  pingTimer: number | null
  pinged: boolean
  pingsOut: number
  lastIn: Ns
}

/** The options from CONNECT. Before it arrives, and for options that it omits, the server's defaults. */
export interface ClientOptions {
  verbose: boolean
  pedantic: boolean
  echo: boolean
  headers: boolean
  noResponders: boolean
  name: string
}

export interface Sub {
  id: number
  fd: number
  sid: string
  subject: string
  queue: string
  delivered: number
  /** The subscription ends after this number of messages; 0: never. */
  max: number
}

/** What every part works on: access to the outside, and the state. */
export interface Broker {
  io: BrokerIo
  state: Nats
}

/** A message that is being processed. `fd` is the connection on which it came; null if the server itself sends it. */
export interface Message {
  subject: string
  reply: string
  headers: Uint8Array | null
  data: Uint8Array
  fd: number | null
}

export const consumerAt = (
  state: Nats,
  stream: string,
  consumer: string,
): { stream: Stream; consumer: Consumer } | undefined => {
  const at = state.streams.get(stream)
  const found = at?.consumers.get(consumer)
  return at !== undefined && found !== undefined ? { stream: at, consumer: found } : undefined
}

/** The state of one reader of a stream. */
export interface Consumer {
  name: string
  config: ConsumerConfig
  created: Stamp
  /** The next sequences: of the consumer's own deliveries, and of the stream. */
  nextDelivery: number
  nextSeq: number
  delivered: { consumer: number; stream: number; at: Stamp | null }
  floor: { consumer: number; stream: number; at: Stamp | null }
  /** Delivered messages without an acknowledgement, by stream sequence. */
  pending: Map<number, { delivery: number; at: Ns }>
  pendingTimer: { id: number; t: Ns } | null
  /** The number of repeated deliveries, by stream sequence. */
  again: Map<number, number>
  /** Sequences to deliver again, in order. */
  redeliver: number[]
  /** For "last per subject": the sequences to deliver first, and where to continue in the stream. */
  skipList: { seqs: number[]; resume: number } | null
  /** The number of messages not delivered yet. */
  left: number
  /** Pull requests in their order. */
  waiting: PullRequest[]
  waitTimer: number | null
  lastRequest: Ns
  /** Whether anybody subscribes to the subject of a push consumer. */
  active: boolean
  heartbeat: number | null
  flow: Flow | null
  /** The consumer is deleted after this time without subscribers or requests; 0: never. */
  inactiveAfter: Ns
  inactiveTimer: number | null
  /** Messages up to this sequence are replayed at their original pace. */
  replayUntil: number
  lastReplayed: Ns | null
  /** Nothing is delivered before this time, because of a rate limit or the original pace. */
  notBefore: Ns
}

export interface PullRequest {
  reply: string
  left: number
  delivered: number
  /** The rest of max_bytes; 0: no limit. */
  bytes: number
  expires: Ns | null
  noWait: boolean
  beat: Ns
  nextBeat: Ns | null
}

/** Flow control of a push consumer: the bytes in flight, and how many there may be. */
interface Flow {
  window: number
  bytes: number
  id: string
  upTo: number
}

export interface Stream {
  config: StreamConfig
  created: Stamp
  /** By sequence, in order. */
  messages: Map<number, StoredMessage>
  /** Sequences of each subject, in order. */
  bySubject: Map<string, number[]>
  /** The sequence of the first message that is left, or of the next one to come; 0 if there was none yet. */
  first: number
  last: number
  lastStamp: Stamp | null
  bytes: number
  /** Message ids within the duplicate window. */
  ids: Map<string, { seq: number; at: Ns }>
  lastId: string
  consumers: Map<string, Consumer>
  ageTimer: number | null
  /** Set by a fault: the stream accepts and delivers nothing until it has a leader again. */
  leaderless: boolean
}

export interface StoredMessage {
  seq: number
  subject: string
  headers: Uint8Array | null
  data: Uint8Array
  at: Ns
  stamp: Stamp
  /** The message's size for max_bytes. */
  size: number
  /**
   * Expiry by the message's own Nats-TTL. Infinity: never, whatever max_age says. null: the stream's max_age applies.
   */
  expires: Ns | null
  /** The message's number in the event log (SPEC B3). */
  number: number
}

/** The result of a publish to a stream. */
export interface StoreResult {
  stream: Stream
  /** The message's number in the event log; 0 if it is not logged. */
  number: number
  seq: number
  /** The message has the id of an earlier one, whose sequence this is. */
  duplicate: boolean
  /** An interest stream did not store the message, because no consumer wants it. */
  unwanted: boolean
  error: ApiError | null
}

/** The origin of a message that no client has sent: the learner or a fault. */
export interface Origin {
  from: string
  fault?: string
}
