import type { BatchHeader } from '../log/batch.ts'
import type { Batch } from '../log/log.ts'
import type { Partition, ProducerState } from '../state.ts'
import { ERRORS } from '../wire/errors.ts'

/** How many batches are remembered to recognise a retry: as many as a producer may have in flight. */
const REMEMBERED = 5
const SEQUENCES = 0x8000_0000

/**
 * Checks a batch of an idempotent producer. Returns null if it is new, its earlier place if it is a duplicate, or an
 * error.
 */
export function checkSequence(
  partition: Partition,
  header: BatchHeader,
): null | { error: number } | { base: number; timestamp: number } {
  const state = partition.producers.get(header.producerId)
  if (state === undefined) return null
  if (header.epoch < state.epoch) return { error: ERRORS.INVALID_PRODUCER_EPOCH }
  if (header.epoch > state.epoch) return header.sequence === 0 ? null : { error: ERRORS.OUT_OF_ORDER_SEQUENCE_NUMBER }
  const last = lastSequence(header)
  const again = state.batches.find((batch) => batch.first === header.sequence && batch.last === last)
  if (again) return { base: again.base, timestamp: again.timestamp }
  const latest = state.batches.at(-1)
  if (latest === undefined) return null
  return header.sequence === (latest.last + 1) % SEQUENCES ? null : { error: ERRORS.OUT_OF_ORDER_SEQUENCE_NUMBER }
}

const lastSequence = (header: BatchHeader): number => (header.sequence + header.lastDelta) % SEQUENCES

/** Remembers an appended batch, to recognise a retry. */
export function rememberBatch(partition: Partition, batch: Batch): void {
  const { header } = batch
  if (header.producerId < 0) return
  const before = partition.producers.get(header.producerId)
  const state: ProducerState =
    before === undefined || header.epoch > before.epoch
      ? { epoch: header.epoch, batches: [], openFrom: before?.openFrom ?? null }
      : before
  partition.producers.set(header.producerId, state)
  if (header.control) {
    // A marker ends the transaction. Later batches of the same epoch continue its sequence numbers.
    if (state.openFrom !== null && batchAborts(batch)) {
      partition.log.aborted.push({ producerId: header.producerId, first: state.openFrom, last: batch.last })
    }
    state.openFrom = null
    return
  }
  state.batches.push({
    first: header.sequence,
    last: lastSequence(header),
    base: batch.base,
    timestamp: header.maxTimestamp,
  })
  if (state.batches.length > REMEMBERED) state.batches.shift()
  if (header.transactional) state.openFrom ??= batch.base
}

/** Rebuilds the state of all producers from the log, after records were truncated. */
export function rebuildProducerState(partition: Partition): void {
  partition.producers = new Map()
  partition.log.aborted = []
  for (const batch of partition.log.batches) rememberBatch(partition, batch)
}

/** The key of a marker is its version and its type: 0 aborts, 1 commits. */
const MARKER_TYPE_AT = 61 + 1 + 1 + 1 + 1 + 1 + 2
const batchAborts = (batch: Batch): boolean =>
  new DataView(batch.bytes.buffer, batch.bytes.byteOffset).getInt16(MARKER_TYPE_AT) === 0

/** The last stable offset: every transaction before it is decided, and readers of committed records stop there. */
export function findLastStableOffset(partition: Partition): number {
  let first = partition.log.highWatermark
  for (const producer of partition.producers.values())
    if (producer.openFrom !== null) first = Math.min(first, producer.openFrom)
  return first
}
