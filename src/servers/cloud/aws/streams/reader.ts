import { hashKey, encodeKeyPart, getKeyValue } from '../dynamodb/data/key.ts'
import { nextNumber, parseSequenceNumber, trim, type Stream, type StreamRecord } from '../dynamodb/data/stream.ts'

/** How an event source mapping reads a stream. https://docs.aws.amazon.com/lambda/latest/dg/services-ddb-params.html */
export interface StreamRules {
  batchSize: number
  /** How long to gather records for a batch that is not full. */
  windowMs: number
  /** Infinity: as long as the stream keeps a record. */
  maxAgeMs: number
  /** Infinity: until it works. */
  maxRetries: number
  bisects: boolean
  reportsFailures: boolean
  /**
   * How many batches of the shard can be with the function at a time. The changes of one item stay in one lane, and in
   * order.
   */
  lanes: number
}

/** A lane reads its records one batch after the other: one that fails holds up all after it. Plain data. */
export interface Lane {
  index: number
  /** The number of the first record that no batch has. */
  next: number
  /** Batches that are not done: a new one, or the parts of one that failed. The first is the next to be sent. */
  batches: Batch[]
  gatherUntil: number | null
  pauseUntil: number
  isBusy: boolean
}
interface Batch {
  records: number[]
  failures: number
  calls: number
}

export type Step =
  | { kind: 'send'; records: StreamRecord[] }
  | { kind: 'drop'; given: DiscardedBatch }
  /** Nothing to do before this time (ms), or before there is another record. */
  | { kind: 'wait'; until: number | null }

/** A batch that is given up. */
export interface DiscardedBatch {
  records: StreamRecord[]
  condition: 'RetryAttemptsExhausted' | 'RecordAgeExceeded'
  calls: number
}

/**
 * What an event source mapping keeps about its stream. `onFailure`: the ARN of a queue or topic. `seen`: how far the
 * stream was at the last look.
 */
export interface StreamReaderState {
  rules: StreamRules
  position: 'TRIM_HORIZON' | 'LATEST'
  lanes: Lane[]
  onFailure: string | null
  /** Patterns as they were given. A function gets the records that one of them fits; without any, all. */
  filters: string[]
  timer: { at: number; id: number } | null
  seen: number
}

const MAX_BATCH_BYTES = 6 * 1024 * 1024
/** AWS does not say how long it waits before it tries a batch again. A lab waits twice as long each time. */
const FIRST_PAUSE = 1000
const MAX_PAUSE_MS = 60_000

export const startLanes = (stream: Stream, { lanes }: StreamRules, isLatest: boolean): Lane[] =>
  Array.from({ length: lanes }, (_, index) => ({
    index,
    next: isLatest ? nextNumber(stream) : stream.first,
    batches: [],
    gatherUntil: null,
    pauseUntil: 0,
    isBusy: false,
  }))

type IsWanted = (record: StreamRecord) => boolean

/** What a lane does next. After `send`, it is busy until `ended`. */
export function advance(
  lane: Lane,
  stream: Stream,
  rules: StreamRules,
  now: number,
  isWanted: IsWanted = () => true,
): Step {
  if (lane.isBusy) return { kind: 'wait', until: null }
  if (lane.pauseUntil > now) return { kind: 'wait', until: lane.pauseUntil }
  const old = dropOld(lane, stream, rules, now)
  if (old) return { kind: 'drop', given: old }
  if (lane.batches.length === 0) {
    const until = gather(lane, stream, rules, now, isWanted)
    if (until !== 'ready') return { kind: 'wait', until }
  }
  const [batch] = lane.batches
  lane.isBusy = true
  batch!.calls++
  return { kind: 'send', records: recordsOf(stream, batch!.records) }
}

const recordsOf = ({ first, records }: Stream, numbers: readonly number[]): StreamRecord[] =>
  numbers.flatMap((number) => records[number - first] ?? [])

/** Makes a batch of the next records. Returns what it waits for if there is no reason yet to send one. */
function gather(
  lane: Lane,
  stream: Stream,
  rules: StreamRules,
  now: number,
  isWanted: IsWanted,
): 'ready' | number | null {
  const found: number[] = []
  let [bytes, at] = [0, Math.max(lane.next, stream.first)]
  for (; at < nextNumber(stream) && found.length < rules.batchSize; at++) {
    const record = stream.records[at - stream.first]!
    if (!isIn(lane, record, stream, rules) || !isWanted(record)) continue
    bytes += record.bytes
    if (bytes > MAX_BATCH_BYTES && found.length > 0) break
    found.push(at)
  }
  if (found.length === 0) {
    lane.next = at
    return null
  }
  const isFull = found.length === rules.batchSize || bytes > MAX_BATCH_BYTES
  lane.gatherUntil ??= now + rules.windowMs
  if (!isFull && lane.gatherUntil > now) return lane.gatherUntil
  lane.gatherUntil = null
  lane.next = at
  lane.batches.push({ records: found, failures: 0, calls: 0 })
  return 'ready'
}

const isIn = ({ index }: Lane, { keys }: StreamRecord, stream: Stream, { lanes }: StreamRules): boolean =>
  lanes === 1 || hashKey(encodeKeyPart(getKeyValue(keys, stream.keys[0]))) % lanes === index

/** Records that are too old leave the batch whose turn it is. */
function dropOld(lane: Lane, stream: Stream, { maxAgeMs }: StreamRules, now: number): DiscardedBatch | null {
  const [batch] = lane.batches
  if (!batch) return null
  const old = recordsOf(stream, batch.records).filter(({ at }) => at + maxAgeMs < now)
  trim(stream, now)
  batch.records = batch.records.filter(
    (number) => number >= stream.first && !old.some((record) => record.number === number),
  )
  if (batch.records.length === 0) lane.batches.shift()
  return old.length > 0 ? { records: old, condition: 'RecordAgeExceeded', calls: batch.calls } : null
}

/**
 * How a call of the function ended. `response`: what the function returned, if it did. Not calling it at all (a 429,
 * say) is no failure of the batch.
 */
export type Result = { kind: 'returned'; response: unknown } | { kind: 'failed' } | { kind: 'not-called' }

/** Takes note of the end of a call. Returns the batch if it is given up. */
export function ended(
  lane: Lane,
  stream: Stream,
  rules: StreamRules,
  result: Result,
  now: number,
): DiscardedBatch | null {
  lane.isBusy = false
  const batch = lane.batches[0]!
  const failed = result.kind === 'returned' ? (rules.reportsFailures ? firstFailed(batch, result.response) : null) : 0
  if (failed === null) {
    lane.batches.shift()
    return null
  }
  batch.records = batch.records.slice(failed)
  if (result.kind === 'not-called') {
    batch.calls--
    return pause(lane, 1, now)
  }
  if (result.kind === 'failed' && rules.bisects && batch.records.length > 1) {
    const half = Math.ceil(batch.records.length / 2)
    lane.batches.splice(
      0,
      1,
      { ...batch, records: batch.records.slice(0, half) },
      { ...batch, records: batch.records.slice(half) },
    )
    return null
  }
  if (++batch.failures <= rules.maxRetries) return pause(lane, batch.failures, now)
  lane.batches.shift()
  return { records: recordsOf(stream, batch.records), condition: 'RetryAttemptsExhausted', calls: batch.calls }
}

function pause(lane: Lane, times: number, now: number): null {
  lane.pauseUntil = now + Math.min(FIRST_PAUSE * 2 ** Math.min(times - 1, 10), MAX_PAUSE_MS)
  return null
}

/**
 * The index of the first record of the batch that failed; null if all went well. An answer that names no record of the
 * batch fails all of them. https://docs.aws.amazon.com/lambda/latest/dg/services-ddb-batchfailurereporting.html
 */
function firstFailed({ records }: Batch, response: unknown): number | null {
  const failures =
    typeof response === 'object' && response !== null
      ? (response as { batchItemFailures?: unknown }).batchItemFailures
      : null
  if (failures === null || failures === undefined || (Array.isArray(failures) && failures.length === 0)) return null
  if (!Array.isArray(failures)) return 0
  const indexes = failures.map((failure) => {
    const { itemIdentifier: id } = (failure ?? {}) as { itemIdentifier?: unknown }
    return typeof id === 'string' ? records.indexOf(parseSequenceNumber(id)) : -1
  })
  return Math.max(0, Math.min(...indexes))
}
