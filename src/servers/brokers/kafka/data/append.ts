import { withBaseOffset, readHeader, setLogAppendTime, type Record } from '../log/batch.ts'
import { appendBatch, type Batch } from '../log/log.ts'
import { getTopicSetting, topicNumber } from '../topic-config.ts'
import type { Broker, Partition } from '../state.ts'
import { emitProduced } from '../events.ts'
import { rememberBatch } from './producers.ts'
import { advanceHighWatermark, replicate } from '../cluster/replication.ts'
import { armCleaning } from '../log/cleaning.ts'

export interface Origin {
  from: string
  fd?: number
  fault?: string
}

/**
 * Appends a batch to the log: fills in its offset and logs its records as events. Waiting readers are woken before the
 * step ends.
 */
export function append(
  broker: Broker,
  partition: Partition,
  bytes: Uint8Array,
  records: Record[] | null,
  origin: Origin,
): Batch {
  const { io, state } = broker
  const topic = state.topics.get(partition.topic)!
  const log = partition.log
  const copy = withBaseOffset(bytes, log.end, partition.leaderEpoch)
  if (getTopicSetting(state.config, topic, 'message.timestamp.type') === 'LogAppendTime')
    setLogAppendTime(copy, io.wall)
  const header = readHeader(copy)
  const batch: Batch = {
    base: log.end,
    last: log.end + header.lastDelta,
    position: log.endPosition,
    bytes: copy,
    header,
    leaderEpoch: partition.leaderEpoch,
    message: header.control ? 0 : state.messages + 1,
  }
  if (!header.control) state.messages += header.lastDelta + 1
  const segments = log.segments.length
  const before = log.end
  appendBatch(
    log,
    batch,
    {
      segmentBytes: topicNumber(state.config, topic, 'segment.bytes'),
      segmentMs: topicNumber(state.config, topic, 'segment.ms'),
    },
    io.wall,
  )
  // This has to happen before readers are woken, because records of an open transaction are hidden from readers of
  // committed records.
  rememberBatch(partition, batch)
  replicate(broker, partition, before)
  advanceHighWatermark(broker, partition)
  if (!header.control) emitProduced(broker, partition, batch, records, origin.from, origin.fd, origin.fault)
  if (log.segments.length > segments) armCleaning(broker)
  state.grown.add(partition)
  return batch
}
