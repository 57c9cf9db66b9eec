import type { BrokerIo } from '../../message-broker.ts'
import type { Config } from './config.ts'
import type { Frames } from './wire/frames.ts'
import type { Log } from './log/log.ts'
import type { FETCH } from './wire/data-apis.ts'
import type { RequestOf } from './wire/api.ts'
import type { Image } from './cluster/image.ts'
import type { Deliveries } from './group/delivery-counts.ts'
import { msToNs, type Ns } from '../../../lib/time.ts'
import type { Message, Version } from './cluster/messages.ts'

/** The whole state of a Kafka broker. */
export interface Kafka {
  config: Config
  clusterId: string
  clients: Map<number, Client>
  topics: Map<string, Topic>
  groups: Map<string, Group>
  /** By transactional id. */
  transactions: Map<string, Transaction>
  producerIds: { next: number; end: number }
  fetches: Map<number, ParkedFetch>
  /** Answers that wait until other replicas have the new records. */
  acks: Map<number, ParkedAnswer>
  nextParked: number
  /** The metadata on which the cluster has agreed: topics, leaders and brokers. */
  image: Image
  quorum: Quorum
  peers: Peers
  /** Identifies this start of the broker. */
  incarnation: number
  /** The number of messages so far, which is also the number of the latest (SPEC B3). */
  messages: number
  /** Connections that may have a request to handle before the step ends. */
  ready: number[]
  /** Partitions that may have new data for readers, checked before the step ends. */
  grown: Set<Partition>
  /** Connections that have ended in this step. */
  gone: number[]
  /** Whether the cluster has admitted this broker. Until then, requests wait. */
  up: boolean
  /** When the next clean-up of the logs is due; 0 for none. */
  cleanAt: number
  told: string[]
}

export interface Client {
  frames: Frames
  /** A request is being answered, and the next one waits. A real broker mutes the channel meanwhile. */
  busy: boolean
  paused: boolean
  /** The group for which this connection fetches, once known. */
  group: string | null
}

export interface Topic {
  name: string
  /** Sixteen bytes, as hexadecimal digits. */
  id: string
  partitions: Partition[]
  /** The topic's own settings. All others are the broker's. */
  config: Map<string, string>
}

export interface Partition {
  topic: string
  index: number
  replicas: number[]
  isr: number[]
  /** -1: there is none at the moment. */
  leader: number
  leaderEpoch: number
  log: Log
  producers: Map<number, ProducerState>
  /** Fetches that wait for data in this partition. */
  waiting: Set<number>
  /** If this broker leads the partition: how far its followers have come. */
  followers: Map<number, Follower>
}

/**
 * The state of a follower: the end of what it has acknowledged, the end of what was sent, and when it last had
 * everything.
 */
interface Follower {
  end: number
  sent: number
  caughtUpAt: number
}

/** A fetch that waits for more bytes or for its timeout. */
export interface ParkedFetch {
  request: RequestOf<typeof FETCH>
  caller: Caller
  timer: number
}

/** A partition's record of an idempotent producer. */
export interface ProducerState {
  epoch: number
  /** The latest five batches, by which a retry is recognised. */
  batches: { first: number; last: number; base: number; timestamp: number }[]
  /** The first offset of the producer's open transaction in this partition. */
  openFrom: number | null
}

/** What every part works on: access to the outside, and the state. */
export interface Broker {
  io: BrokerIo
  state: Kafka
}

/** The origin of a request, and the format of its answer. */
export interface Caller {
  fd: number
  key: number
  version: number
  correlationId: number
  clientId: string
  /**
   * Set if another broker has forwarded the request: that broker, its number for the request, and the process that sent
   * it.
   */
  via?: { node: number; id: number; peer: string }
}

/** The process that sent a request, whichever broker it was sent to. */
export const getCallerProcess = ({ io }: Broker, caller: Caller): string => caller.via?.peer ?? io.peer(caller.fd)

export const isInternal = (name: string): boolean => name === OFFSETS_TOPIC || name === TRANSACTIONS_TOPIC
export const OFFSETS_TOPIC = '__consumer_offsets'
export const TRANSACTIONS_TOPIC = '__transaction_state'

export const leads = (state: Kafka, partition: Partition): boolean => partition.leader === state.config.nodeId
export const getPartition = (state: Kafka, topic: string, index: number): Partition | undefined =>
  state.topics.get(topic)?.partitions[index]
export const topicPartitionKey = (topic: string, partition: number): string => `${topic}/${partition}`

/** The states of a group under the classic protocol, as DescribeGroups names them. */
type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead'

export interface Group {
  id: string
  state: GroupState
  generation: number
  protocolType: string
  protocol: string | null
  leader: string | null
  members: Map<string, Member>
  /** Member ids that were assigned but have not joined yet, and until when they may. */
  pending: Map<string, number>
  /** Static members: instance id to member id. */
  instances: Map<string, string>
  /** The timer that ends the current phase, joining or synchronising. */
  timer: number | null
  /**
   * While a first rebalance waits for more members: how much longer it may wait, and whether one has joined meanwhile.
   */
  waiting: { leftMs: number; more: boolean } | null
  offsets: Map<string, Map<number, Committed>>
  /** Offsets committed in transactions that are still undecided, by producer. */
  pendingOffsets: Map<number, Map<string, Map<number, Committed>>>
  deliveries: Deliveries
}

export interface Committed {
  offset: number
  metadata: string
  leaderEpoch: number
}

export interface Member {
  id: string
  instanceId: string | null
  clientId: string
  /** The process at the other end. */
  process: string
  sessionMs: number
  rebalanceMs: number
  protocols: { name: string; metadata: Uint8Array }[]
  assignment: Uint8Array
  /** The partitions that the member owns, as topic/partition. */
  owns: string[]
  /** Requests of the member that wait for an answer: to join, and to get its assignment. */
  joining: Caller | null
  syncing: Caller | null
  /** The member has not been in any generation yet. */
  isNew: boolean
  /** When the session ends unless the member sends a request. A timer checks it then. */
  until: number
  timer: number | null
}

type TransactionState = 'Empty' | 'Ongoing' | 'PrepareCommit' | 'PrepareAbort' | 'CompleteCommit' | 'CompleteAbort'

/** The coordinator's record of a transactional id. */
export interface Transaction {
  id: string
  producerId: number
  epoch: number
  timeoutMs: number
  state: TransactionState
  /**
   * The partitions to which the transaction has written, as topic/partition, and the groups whose offsets it commits.
   */
  partitions: Set<string>
  groups: Set<string>
  timer: number | null
}

/**
 * The connections between the nodes of a cluster. Each node opens one to every other, and sends only on its own. A
 * message is JSON, followed by records if it has any. Data in flight is lost when a connection ends, and all code here
 * allows for that.
 */
export interface Peers {
  /** The address of each node's controller. */
  places: Map<number, { host: string; port: number }>
  out: Map<number, Outgoing>
  /** Connections from other nodes. A node is known once it has sent a message. */
  into: Map<number, { frames: Frames; node: number }>
  /**
   * Handled before the step ends: this node's messages to itself, and the followers of partitions that it has begun to
   * lead.
   */
  own: Message[]
  leading: number[]
  /** Clients' requests that were forwarded to the controller. */
  forwards: Map<number, number>
  /** Answers that wait until their changes are agreed on. */
  answers: { caller: Caller; body: unknown; term: number; version: number }[]
  /** The brokers of the last image and the incarnation of each; -1 for fenced ones. */
  met: Map<number, number>
  /** When the followers are checked next. */
  lagCheckAt: Ns
}

interface Outgoing {
  fd: number
  open: boolean
  since: number
  queue: Uint8Array<ArrayBuffer>[]
}

/**
 * The election of the controller and the agreement on the image. This is Raft (https://raft.github.io/raft.pdf) with a
 * single value, the image, instead of a log. A majority elects the controller, which alone makes new versions of the
 * image. A version takes effect once a majority has it.
 */
export interface Quorum {
  term: number
  votedFor: number
  /** The latest image that this node has. The one in `state.image` is agreed on. */
  draft: Image
  role: 'follower' | 'candidate' | 'controller'
  controller: number
  votes: number[]
  /** When the last message from the controller arrived. */
  heardAt: Ns
  timer: number | null
  /**
   * Only for the controller: the version that each node has and when it last answered. `since`: when this node became
   * controller.
   */
  nodes: Map<number, { has: Version; at: Ns }>
  since: Ns
  /** The draft has changed, so the step has to check whether it is agreed on before it ends. */
  revised: boolean
}

/** An answer that waits until the in-sync replicas have the new records (acks=all). */
export interface ParkedAnswer {
  caller: Caller
  body: unknown
  places: AckTarget[]
  timer: number
}

/** The time that is `ms` milliseconds from now. */
export const after = ({ io }: Broker, ms: number): number => io.now + msToNs(Math.max(0, ms))

/** A partition that has to be replicated up to `end`. `path` leads to its errorCode in the answer. */
export interface AckTarget {
  topic: string
  index: number
  end: number
  epoch: number
  path: (string | number)[]
  lost?: number
}
