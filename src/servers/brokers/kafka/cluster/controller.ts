import { msToNs } from '../../../../lib/time.ts'
import { getConfigFlag, getConfigNumber, type Config, type AdvertisedListener } from '../config.ts'
import { after, type Broker } from '../state.ts'
import { changeLeader, elect, fence, unfence, type Image, type PartitionImage, type TopicImage } from './image.ts'
import type { ReceivedMessage } from './messages.ts'
import { isController, reviseImage } from './quorum.ts'

/**
 * The work of the active controller: it registers and fences brokers, and elects leaders. Each handler returns whether
 * it has revised the image.
 */

/** Whether a topic prefers a leader that lacks records to having none. */
const uncleanIn =
  (config: Config) =>
  (topic: TopicImage): boolean =>
    (new Map(topic.config).get('unclean.leader.election.enable') ??
      String(getConfigFlag(config, 'unclean.leader.election.enable'))) === 'true'

/** Registers the controller as a broker when it starts. A broker that has restarted no longer leads any partition. */
export function registerSelf(broker: Broker): void {
  const { config, incarnation } = broker.state
  register(broker, config.nodeId, { listeners: config.listeners, incarnation })
}

export function register(
  broker: Broker,
  id: number,
  place: { listeners: AdvertisedListener[]; incarnation: number },
): boolean {
  const { config, quorum } = broker.state
  const known = quorum.draft.brokers.get(id)
  if (known !== undefined && !known.fenced && known.incarnation === place.incarnation) return false
  reviseImage(broker, (image) => {
    fence(image, id, `broker ${id} has started anew`, uncleanIn(config))
    unfence(image, { id, ...place }, uncleanIn(config))
  })
  return true
}

/** Fences brokers whose session has expired. */
export function fenceSilent(broker: Broker): boolean {
  const { io, state } = broker
  const { quorum, config } = state
  const session = msToNs(getConfigNumber(config, 'broker.session.timeout.ms'))
  const silent = [...quorum.draft.brokers.values()].filter(
    ({ id, fenced }) =>
      !fenced && id !== config.nodeId && io.now - (quorum.nodes.get(id)?.at ?? quorum.since) >= session,
  )
  if (silent.length === 0) return false
  reviseImage(broker, (image) => {
    for (const { id } of silent) fence(image, id, `broker ${id} was not heard of`, uncleanIn(config))
  })
  return true
}

export function onLeaving(broker: Broker, { from }: ReceivedMessage<'leaving'>): boolean {
  if (!isController(broker) || broker.state.quorum.draft.brokers.get(from)?.fenced !== false) return false
  reviseImage(broker, (image) => fence(image, from, `broker ${from} shuts down`, uncleanIn(broker.state.config)))
  return true
}

export function onIsr(
  broker: Broker,
  said: Pick<ReceivedMessage<'isr'>, 'topic' | 'index' | 'epoch' | 'isr'>,
): boolean {
  const now = partitionIn(broker.state.quorum.draft, said.topic, said.index)
  if (!isController(broker) || now?.leaderEpoch !== said.epoch) return false
  const there = said.isr.filter((id) => broker.state.quorum.draft.brokers.get(id)?.fenced === false)
  if (there.length === 0 || (there.length === now.isr.length && there.every((id) => now.isr.includes(id)))) return false
  reviseImage(broker, (image) => {
    const partition = partitionIn(image, said.topic, said.index)!
    partition.reason = there.length < partition.isr.length ? 'a replica fell behind' : 'a replica has caught up'
    partition.isr = there
  })
  return true
}

/** [F26] Leaves the partition without a leader for the given time. Then another replica takes over, if there is one. */
export function onResign(broker: Broker, said: Pick<ReceivedMessage<'resign'>, 'topic' | 'index' | 'ms'>): boolean {
  const now = partitionIn(broker.state.quorum.draft, said.topic, said.index)
  if (!isController(broker) || now === undefined || now.leader < 0) return false
  const { leader } = now
  reviseImage(broker, (image) => changeLeader(partitionIn(image, said.topic, said.index)!, -1, 'the leader is lost'))
  broker.io.at(after(broker, said.ms), { elect: [said.topic, said.index, leader] })
  return true
}

export function electAfter(broker: Broker, topic: string, index: number, former: number): boolean {
  const now = partitionIn(broker.state.quorum.draft, topic, index)
  if (!isController(broker) || now === undefined || now.leader >= 0) return false
  reviseImage(broker, (image) => {
    elect(
      image,
      partitionIn(image, topic, index)!,
      'elected',
      uncleanIn(broker.state.config)(image.topics.get(topic)!),
      former,
    )
  })
  return true
}

/** Elects missing leaders. The previous controller may have died between the loss of a leader and the next election. */
export function electMissing(broker: Broker): void {
  reviseImage(broker, (image) => {
    for (const topic of image.topics.values()) {
      for (const partition of topic.partitions)
        if (partition.leader < 0) elect(image, partition, 'elected', uncleanIn(broker.state.config)(topic))
    }
  })
}

const partitionIn = (image: Image, topic: string, index: number): PartitionImage | undefined =>
  image.topics.get(topic)?.partitions[index]
