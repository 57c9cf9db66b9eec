import type { BusMessage, BusReplay } from '../../../contract/bus.ts'
import { reportProblem } from '../../message-broker.ts'
import { encodeUtf8 } from '../../payload.ts'
import { append } from './data/append.ts'
import { askForTopic } from './cluster/cluster.ts'
import { sendToNode } from './cluster/peers.ts'
import { isClustered } from './cluster/quorum.ts'
import { mayCreate, validateTopicName } from './data/topics.ts'
import { rewind } from './faults/redelivery.ts'
import { readRecords, readHeader, writeBatch } from './log/batch.ts'
import { murmur2 } from './log/murmur2.ts'
import { leads, type Broker, after } from './state.ts'

/** How long to wait until the brokers have agreed on a new topic. */
const SOON_MS = 20

/** Publishes a learner's message (SPEC B4). Its key determines the partition, as in a client's default partitioner. */
export function publishManually(broker: Broker, message: BusMessage, fault?: string, again = false): void {
  const { io, state } = broker
  const complaint = validateTopicName(message.channel)
  if (complaint !== null) return reportProblem(broker, `nothing was published: ${complaint}`)
  const topic = state.topics.get(message.channel)
  if (topic === undefined && !again && mayCreate(state.config, message.channel)) {
    askForTopic(broker, message.channel, '')
    broker.io.at(after(broker, isClustered(broker) ? SOON_MS : 0), { publish: [message, fault ?? null] })
    return
  }
  if (topic === undefined)
    return reportProblem(
      broker,
      `nothing was published: there is no topic ${message.channel}, and topics are not created by themselves here`,
    )
  const key = message.key === null ? null : encodeUtf8(message.key)
  const count = topic.partitions.length
  const index = message.partition ?? (key === null ? state.messages % count : (murmur2(key) & 0x7fffffff) % count)
  const partition = topic.partitions[index]
  if (partition === undefined)
    return reportProblem(
      broker,
      `nothing was published: ${topic.name} has no partition ${index}, only 0 to ${count - 1}`,
    )
  if (partition.leader < 0)
    return reportProblem(broker, `nothing was published: nobody leads ${topic.name}/${index} at the moment`)
  if (!leads(state, partition))
    return sendToNode(broker, partition.leader, { kind: 'publish', message: { ...message, partition: index } })
  const bytes = writeBatch({
    records: [
      {
        delta: 0,
        timestamp: io.wall,
        key,
        value: encodeUtf8(message.body),
        headers: message.headers.map(([name, value]) => [name, encodeUtf8(value)]),
      },
    ],
  })
  append(broker, partition, bytes, readRecords(bytes, readHeader(bytes)), {
    from: '',
    ...(fault === undefined ? {} : { fault }),
  })
}

/** Makes a group read again from an offset, in all partitions of the topic unless one is named. */
export function replayManually(broker: Broker, from: BusReplay): void {
  const topic = broker.state.topics.get(from.channel)
  if (topic === undefined) return reportProblem(broker, `nothing to replay: there is no topic ${from.channel}`)
  if (!broker.state.groups.has(from.queue))
    return reportProblem(broker, `nothing to replay: there is no group ${from.queue}`)
  const offset =
    from.offset === 'earliest' ? 0 : from.offset === 'latest' ? Number.MAX_SAFE_INTEGER : Number(from.offset)
  if (!Number.isInteger(offset) || offset < 0)
    return reportProblem(
      broker,
      `nothing to replay: ${from.offset} is not an offset; offsets count from 0, and there are earliest and latest`,
    )
  for (const partition of topic.partitions) {
    if (from.partition !== undefined && from.partition !== partition.index) continue
    rewind(
      broker,
      from.queue,
      topic.name,
      partition.index,
      Math.min(Math.max(offset, partition.log.start), partition.log.end),
      'replay',
    )
  }
}
