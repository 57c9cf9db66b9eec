import type { Ns } from '../../../lib/time.ts'
import type { BrokerIo } from '../../message-broker.ts'
import type { Value, Snapshot } from './data/values.ts'
import type { Config } from './server/config.ts'
import type { Reply } from './wire/reply.ts'
import type { Requests } from './wire/requests.ts'

/** The whole state of a Redis server. Keys and values are byte strings (wire/text.ts). */
export interface Redis {
  config: Config
  dbs: Db[]
  clients: Map<number, Client>
  nextClient: number
  /** Subscribers in the order of their arrival. */
  channels: Map<string, Set<number>>
  patterns: Map<string, Set<number>>
  /** All channels that were ever named. A learner's message can go to them. */
  heardOf: Set<string>
  /** The clients that wait for a key, by db and key, in the order of their arrival. */
  blocked: Map<string, number[]>
  /** Changed keys for which clients may be waiting. They are checked after each command. */
  ready: DbKey[]
  /** The clients that watch a key, by db and key. */
  watchers: Map<string, Set<number>>
  /** The sources of the scripts that were loaded, by their SHA-1. */
  scripts: Map<string, string>
  /** The number of messages so far, which is also the number of the latest (SPEC B3). */
  messages: number
  /** Bytes of all keys and values, as maxmemory counts them. */
  used: number
  /** Seed of the hash that determines the position of keys in a scan. Each new server has its own. */
  hashSeed: number
  runId: string
  startedAt: Ns
  stats: Stats
  saving: Saving
  /** When the next run of the expiry cycle is due; 0 for none. */
  expireAt: Ns
  told: string[]
  /** Connections with answers to send at the end of this step. */
  answering: number[]
  /** Clients whose wait has ended and that may have commands to run. */
  awake: number[]
  /** CLIENT UNBLOCK: the clients whose wait has to end. */
  unblocking: { fd: number; error: boolean }[]
  /** The number of errors answered, by their code. */
  errors: Map<string, number>
}

export interface DbKey {
  db: number
  key: string
}

export interface Db {
  index: number
  keys: Map<string, Entry>
  expiring: Map<string, number>
}

export interface Entry {
  value: Value
  /** The last access and an access counter, for eviction and OBJECT. */
  usedAt: Ns
  uses: number
  /** The part of `used` that belongs to this entry. */
  counted: number
}

interface Stats {
  commands: number
  connections: number
  hits: number
  misses: number
  expired: number
  evicted: number
  published: number
}

/** The state of persistence (SPEC B2). */
interface Saving {
  /** Changes since the last snapshot. */
  dirty: number
  /** Wall clock in ms. */
  lastSave: number
  /** The snapshot on the disk, and the one that is being written. */
  snapshot: Snapshot | null
  writing: Snapshot | null
  /** The next check for a save point. */
  timer: { t: Ns; id: number } | null
}

export interface Client {
  id: number
  fd: number
  port: number
  /** The process at the other end. */
  peer: string
  name: string
  library: string
  libraryVersion: string
  db: number
  resp: 2 | 3
  authenticated: boolean
  requests: Requests
  /** The answers of this step, which are sent together at its end. */
  answer: string
  /** Answers that the link has not accepted yet, and their size. */
  out: Uint8Array[]
  outBytes: number
  /** Since when the pending output has exceeded the soft limit. */
  softSince: Ns | null
  /** The connection ends once its answers are sent. */
  closing: boolean
  paused: boolean
  openedAt: Ns
  usedAt: Ns
  lastCommand: string
  channels: Set<string>
  patterns: Set<string>
  /** The commands queued since MULTI; null outside a transaction. */
  queued: string[][] | null
  /** A queued command was refused, so EXEC will fail, too. */
  spoiled: boolean
  watched: DbKey[]
  /** A watched key has changed. */
  touched: boolean
  waiting: Waiting | null
  noEvict: boolean
  noTouch: boolean
}

/** A client that waits for keys. */
interface Waiting {
  args: string[]
  keys: DbKey[]
  timer: number | null
  since: Ns
}

/** What every part works on: access to the outside, and the state. */
export interface Broker {
  io: BrokerIo
  state: Redis
}

/** A running command. */
export interface Call extends Broker {
  client: Client
  /** The command's name and arguments. */
  args: string[]
  reply: Reply
  /** Whether the command may wait. It may not within MULTI. */
  canWait: boolean
  /** The command was already waiting and continues to wait. */
  stays: boolean
  /** The keys that the command has changed. */
  wrote: string[]
}

export const db = ({ state, client }: Call): Db => state.dbs[client.db]!
export const formatDbKey = ({ db: index, key }: DbKey): string => `${index} ${key}`
