import { readRecords } from '../log/batch.ts'
import type { Batch } from '../log/log.ts'
import { topicPartitionKey, type Broker, type Caller, type Partition } from '../state.ts'
import { listBatchOffsets } from '../events.ts'
import { countDelivery } from '../group/delivery-counts.ts'
import { findReadingGroup } from '../group/members.ts'
import { redeliverSometimes } from '../faults/redelivery.ts'

export interface AbortedRange {
  producerId: number
  firstOffset: number
  last: number
}

/**
 * Logs the deliveries to a consumer, in the name of its group. A fetch does not name the group, so the owner of the
 * partition identifies it.
 */
export function emitDelivered(
  broker: Broker,
  partition: Partition,
  batches: Batch[],
  from: number,
  aborted: AbortedRange[] | null,
  caller: Caller,
): void {
  if (batches.length === 0) return
  const { io } = broker
  const group = findReadingGroup(broker, caller, partition)
  const to = io.peer(caller.fd)
  for (const batch of batches) {
    if (batch.header.control || aborted?.some((abortedHere) => hides(abortedHere, batch))) continue
    for (const offset of listBatchOffsets(batch, () => readRecords(batch.bytes, batch.header))) {
      if (offset < from) continue
      const attempt =
        group === undefined
          ? 1
          : countDelivery(group.deliveries, topicPartitionKey(partition.topic, partition.index), offset)
      io.emit(
        {
          kind: 'bus.deliver',
          system: 'kafka',
          to,
          message: batch.message + offset - batch.base,
          channel: partition.topic,
          queue: group?.id ?? '',
          partition: partition.index,
          offset,
          attempt,
        },
        caller.fd,
      )
      if (group !== undefined && attempt === 1) redeliverSometimes(broker, group, partition, offset)
    }
  }
}

const hides = (abortedHere: AbortedRange, batch: Batch): boolean =>
  batch.header.transactional &&
  batch.header.producerId === abortedHere.producerId &&
  batch.base >= abortedHere.firstOffset &&
  batch.last <= abortedHere.last
