import type { BusMessage } from '../../../../contract/bus.ts'
import type { AdvertisedListener } from '../config.ts'
import type { Image } from './image.ts'

/** The messages between the nodes of a cluster. The format is our own, because no client sees it. */
export type Message =
  /**
   * A candidate asks for a vote. With `trial` it only asks whether it would get one, so that a node that was cut off
   * does not unseat a controller.
   */
  | { kind: 'vote'; term: number; last: Version; trial: boolean }
  | { kind: 'voted'; term: number; granted: boolean; trial: boolean }
  /**
   * The controller's heartbeat. It says which image is agreed on, and contains the latest image if the node lacks it.
   */
  | { kind: 'lead'; term: number; agreed: Version; image: object | null }
  /** A node's answer to the heartbeat, with the version of the image that it has. */
  | { kind: 'led'; term: number; has: Version; broker: { listeners: AdvertisedListener[]; incarnation: number } }
  /** `leaving`: a broker announces its shutdown. `resigning`: so does a controller, whose draft already excludes it. */
  | { kind: 'leaving' }
  | { kind: 'resigning' }
  /** A request that only the controller answers (`records` is the frame), and its answer. */
  | { kind: 'forward'; id: number; peer: string }
  | { kind: 'forwarded'; id: number }
  | { kind: 'create'; topic: string; by: string }
  /** A broker has nearly used up its producer ids. */
  | { kind: 'ids' }
  /** A message that the learner publishes to a partition led by the receiver. */
  | { kind: 'publish'; message: BusMessage }
  /** A leader reports its in-sync replicas. */
  | { kind: 'isr'; topic: string; index: number; epoch: number; isr: number[] }
  /** [F26] Takes a partition from its leader. */
  | { kind: 'resign'; topic: string; index: number; ms: number }
  /** The connections between the two nodes were silent for too long, so the receiver opens a new one, too. */
  | { kind: 'redial' }
  /** The sender leads new partitions. Replicas on the receiver start to follow them. */
  | { kind: 'leading' }
  /** A follower asks for all records from `end` on. `lastEpoch` is the leader epoch of its last batch. */
  | { kind: 'follow'; topic: string; index: number; epoch: number; end: number; lastEpoch: number }
  /** The follower has records that its leader lacks. It truncates its log to `to` and asks again. */
  | { kind: 'truncate'; topic: string; index: number; epoch: number; to: number }
  /**
   * `records` contains batches for a follower that has everything before `after`; `messages` has the number of the
   * first message of each.
   */
  | {
      kind: 'append'
      topic: string
      index: number
      epoch: number
      after: number
      start: number
      highWatermark: number
      messages: number[]
    }
  | { kind: 'appended'; topic: string; index: number; epoch: number; end: number }
  /**
   * `mark`: a transaction is decided, and the receiver writes the markers in the partitions that it leads. `marked`:
   * they are written.
   */
  | { kind: 'mark'; id: string; producerId: number; epoch: number; commit: boolean; places: string[]; groups: string[] }
  | { kind: 'marked'; id: string; epoch: number; places: string[]; groups: string[] }

export interface Version {
  term: number
  version: number
}
export type ReceivedMessage<K extends Message['kind']> = Extract<Message, { kind: K }> & { from: number }
export type PackedImage = Image & { brokers: unknown; topics: unknown }
