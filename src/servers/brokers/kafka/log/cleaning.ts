import { msToNs } from '../../../../lib/time.ts'
import { getConfigNumber } from '../config.ts'
import type { Broker, Partition, Topic } from '../state.ts'
import { listBatchOffsets, emitDropped } from '../events.ts'
import { isCompacted, isDeleting, topicNumber } from '../topic-config.ts'
import { readRecords } from './batch.ts'
import { compact, dirtyAt } from './compaction.ts'
import { advanceStart, type Batch } from './log.ts'

const MAX_LOOKAHEAD = msToNs(48 * 3_600_000)

/** Schedules the next clean-up of the logs, if it will have anything to do. */
export function armCleaning(broker: Broker): void {
  const { io, state } = broker
  const at = nextLook(broker)
  // No lab runs that long, and without this event idle time has no events.
  if (at === 0 || at > io.now + MAX_LOOKAHEAD || (state.cleanAt > io.now && state.cleanAt <= at)) return
  state.cleanAt = at
  io.at(at, { clean: true })
}

/** When the first segment will be due for deletion or compaction; 0 for never. */
function nextLook(broker: Broker): number {
  let first = Infinity
  for (const topic of broker.state.topics.values()) {
    for (const partition of topic.partitions) {
      if (partition.log.segments.length === 0) continue
      if (isDeleting(broker.state.config, topic))
        first = Math.min(first, tick(broker, 'log.retention.check.interval.ms', expiresAt(broker, topic, partition)))
      if (isCompacted(broker.state.config, topic))
        first = Math.min(first, tick(broker, 'log.cleaner.backoff.ms', dirtyAt(broker, topic, partition)))
    }
  }
  return first === Infinity ? 0 : first
}

/** The first clean-up at or after `wall`. The broker runs them at fixed intervals. */
function tick({ io, state }: Broker, interval: string, wall: number): number {
  if (wall === Infinity) return Infinity
  const every = msToNs(getConfigNumber(state.config, interval))
  // The cleaner runs from the broker's start, the deletion of old segments after an initial delay.
  const first =
    interval === 'log.cleaner.backoff.ms' ? 0 : msToNs(getConfigNumber(state.config, 'log.initial.task.delay.ms'))
  const due = Math.max(io.now + msToNs(wall - io.wall), io.now + 1)
  return first + Math.max(0, Math.ceil((due - first) / every)) * every
}

function expiresAt({ state }: Broker, topic: Topic, partition: Partition): number {
  const ms = topicNumber(state.config, topic, 'retention.ms')
  const bytes = topicNumber(state.config, topic, 'retention.bytes')
  const [first, second] = partition.log.segments
  if (bytes >= 0 && second !== undefined && partition.log.endPosition - second.position >= bytes) return 0
  return ms < 0 ? Infinity : first!.maxTime + ms + 1
}

export function clean(broker: Broker): void {
  const { io, state } = broker
  state.cleanAt = 0
  for (const topic of state.topics.values()) {
    for (const partition of topic.partitions) {
      if (isDeleting(state.config, topic)) expire(broker, topic, partition)
      if (isCompacted(state.config, topic) && dirtyAt(broker, topic, partition) <= io.wall)
        compact(broker, topic, partition)
    }
  }
  armCleaning(broker)
}

/** Deletes whole segments, the oldest first. */
function expire(broker: Broker, topic: Topic, partition: Partition): void {
  const { log } = partition
  while (log.segments.length > 0 && log.batches.length > 0 && expiresAt(broker, topic, partition) <= broker.io.wall) {
    const to = log.segments[1]?.base ?? log.end
    const late = topicNumber(broker.state.config, topic, 'retention.ms')
    const reason = late >= 0 && log.segments[0]!.maxTime + late < broker.io.wall ? 'retention.ms' : 'retention.bytes'
    const before = log.start
    const gone = advanceStart(log, to)
    if (log.batches.length === 0) log.segments = []
    emitRemoved(broker, partition, gone, before, to, reason)
  }
}

/** Logs each record that was removed. */
export function emitRemoved(
  broker: Broker,
  partition: Partition,
  batches: Batch[],
  from: number,
  to: number,
  reason: string,
): void {
  for (const batch of batches) {
    if (batch.header.control || batch.base >= to) continue
    for (const offset of listBatchOffsets(batch, () => readRecords(batch.bytes, batch.header))) {
      if (offset >= from && offset < to) emitDropped(broker, partition, batch, offset, reason)
    }
  }
}
