import type { AdvertisedListener } from '../config.ts'

/**
 * The metadata on which a cluster agrees: its brokers, its topics, and the leader of each partition. Plain data. A
 * newer version replaces the whole image, which has the same result as replaying KRaft's metadata log.
 */
export interface Image {
  /** The term of the controller that made the image, and its number. Together they order images. */
  term: number
  version: number
  brokers: Map<number, BrokerImage>
  topics: Map<string, TopicImage>
  /** Producer ids below this number have been assigned, in blocks. */
  producerIds: number
  /** The client that last deleted a topic. */
  deletedBy: string
}

interface BrokerImage {
  id: number
  listeners: AdvertisedListener[]
  incarnation: number
  /** The broker is excluded from the cluster, because it was silent for too long or has announced its shutdown. */
  fenced: boolean
  /** The first producer id of the block that the broker may assign. */
  producerIds: number
}

export interface TopicImage {
  name: string
  /** Sixteen bytes, as hexadecimal digits. */
  id: string
  config: [string, string][]
  partitions: PartitionImage[]
  /** The client that created the topic or changed it last. */
  by: string
}

export interface PartitionImage {
  replicas: number[]
  isr: number[]
  leader: number
  leaderEpoch: number
  reason: string
}

export const newImage = (): Image => ({
  term: 0,
  version: 0,
  brokers: new Map(),
  topics: new Map(),
  producerIds: 0,
  deletedBy: '',
})

export const isNewer = (a: { term: number; version: number }, b: { term: number; version: number }): boolean =>
  a.term > b.term || (a.term === b.term && a.version > b.version)

export const listLiveBrokerIds = (image: Image): number[] =>
  [...image.brokers.values()]
    .filter((broker) => !broker.fenced)
    .map((broker) => broker.id)
    .sort((a, b) => a - b)
const isAlive = (image: Image, id: number): boolean => image.brokers.get(id)?.fenced === false

/** Assigns replicas to each partition, so that all brokers lead about the same number. */
export function assignReplicas(image: Image, from: number, count: number, replicas: number): number[][] {
  const brokers = listLiveBrokerIds(image)
  return Array.from({ length: count }, (_, n) =>
    Array.from({ length: Math.min(replicas, brokers.length) }, (_, r) => brokers[(from + n + r) % brokers.length]!),
  )
}

export const newPartitionImage = (image: Image, replicas: number[]): PartitionImage => {
  const inStep = replicas.filter((id) => isAlive(image, id))
  return { replicas, isr: inStep.length > 0 ? inStep : replicas, leader: inStep[0] ?? -1, leaderEpoch: 0, reason: '' }
}

/**
 * Elects the first live in-sync replica as leader. If there is none, the partition has no leader, unless the topic
 * prefers losing records to waiting (unclean.leader.election.enable). `not` is elected only if no other replica can
 * lead.
 */
export function elect(image: Image, partition: PartitionImage, reason: string, unclean: boolean, not?: number): void {
  const able = partition.replicas.filter((id) => partition.isr.includes(id) && isAlive(image, id))
  const behind = unclean ? partition.replicas.find((id) => isAlive(image, id)) : undefined
  const leader = able.find((id) => id !== not) ?? able[0] ?? behind ?? -1
  if (able.length === 0 && leader >= 0) partition.isr = [leader]
  changeLeader(partition, leader, reason)
}

export function changeLeader(partition: PartitionImage, leader: number, reason: string): void {
  partition.leader = leader
  partition.leaderEpoch++
  partition.reason = reason
}

/**
 * Excludes a broker. It leads nothing, and leaves the in-sync replicas of every partition unless it is the last one
 * there.
 */
export function fence(image: Image, id: number, reason: string, uncleanIn: (topic: TopicImage) => boolean): void {
  const broker = image.brokers.get(id)
  if (broker === undefined || broker.fenced) return
  broker.fenced = true
  for (const topic of image.topics.values()) {
    for (const partition of topic.partitions) {
      if (partition.isr.includes(id) && partition.isr.length > 1) {
        partition.isr = partition.isr.filter((one) => one !== id)
        partition.reason = reason
      }
      if (partition.leader === id) elect(image, partition, reason, uncleanIn(topic))
    }
  }
}

/**
 * Admits a broker. It leads the partitions that had no possible leader without it, and follows the others until it is
 * in sync.
 */
export function unfence(
  image: Image,
  given: Omit<BrokerImage, 'fenced' | 'producerIds'>,
  uncleanIn: (topic: TopicImage) => boolean,
): void {
  image.brokers.set(given.id, { ...given, fenced: false, producerIds: image.producerIds })
  image.producerIds += PRODUCER_ID_BLOCK
  for (const topic of image.topics.values()) {
    for (const partition of topic.partitions)
      if (partition.leader < 0) elect(image, partition, `broker ${given.id} is back`, uncleanIn(topic))
  }
}
export const PRODUCER_ID_BLOCK = 1000

/** The image as it is sent to other nodes, because JSON has no maps. */
export const serializeImage = (image: Image): object => ({
  ...image,
  brokers: [...image.brokers.values()],
  topics: [...image.topics.values()],
})
export function deserializeImage(image: Image & { brokers: unknown; topics: unknown }): Image {
  const brokers = image.brokers as unknown as BrokerImage[]
  const topics = image.topics as unknown as TopicImage[]
  return {
    ...image,
    brokers: new Map(brokers.map((broker) => [broker.id, broker])),
    topics: new Map(topics.map((topic) => [topic.name, topic])),
  }
}
