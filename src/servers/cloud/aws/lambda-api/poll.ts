import { SOURCE_HEADER } from '../../../../contract/functions.ts'
import { parseJson } from '../../../../lib/parse-json.ts'
import { SECOND, type Ns } from '../../../../lib/time.ts'
import { getHeader } from '../../../../protocols/http/header.ts'
import { call, type Outcome } from '../../../http/call.ts'
import { encodeUtf8 } from '../../../payload.ts'
import { extractResourceName } from '../ids.ts'
import { isStopped, lineageHeaders } from '../recursion-detection.ts'
import type { OperationContext } from '../service.ts'
import { matches, type Policy } from '../sns/filter.ts'
import { settle, take, undoReceive } from '../sqs/messages.ts'
import { md5Hex, getNumericAttribute } from '../sqs/queue.ts'
import type { Message, Queue } from '../sqs/types.ts'
import { systemAttributes } from '../sqs/receive.ts'
import { invocationUrl, TIMEOUT } from './invoke.ts'
import type { Mapping } from './types.ts'

/** The batching window of a mapping is over. */
export interface WindowDue {
  window: string
}
/** A mapping whose function was not there yet tries again. */
export interface PauseDue {
  paused: string
}

type Inside = Pick<OperationContext, 'io' | 'state'>

/**
 * How many calls a mapping makes at a time. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-scaling.html ("starts with five concurrent batches", "up to
 * 300 more concurrent invocations per minute", "1,250")
 */
const [FIRST, PER_SECOND, MAX_CONCURRENCY] = [5, 5, 1250]

/**
 * How large the event of a function can be. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
 */
const MAX_EVENT_BYTES = 6 * 1024 * 1024
/**
 * By how much a message's record grows when the message is handed over: it gets a receipt handle, and the time of its
 * first delivery.
 */
const GROWTH = 128

/** Calls functions with the messages that wait for them. */
export function poll(at: Inside): void {
  for (const mapping of at.state.mappings.values()) {
    const queue = at.state.queues.get(extractResourceName(mapping.source))
    if (queue && mapping.isEnabled && mapping.platform !== 'paused') read(at, mapping, queue)
  }
}

function read(at: Inside, mapping: Mapping, queue: Queue): void {
  const hasWaiting = (count: number): boolean => hasVisible(queue, count, at.io.now)
  while (hasWaiting(1) && mapping.running < limitOf(at, mapping)) {
    if (mapping.windowS > 0 && mapping.window !== -1 && !hasWaiting(mapping.batchSize)) {
      mapping.window ??= at.io.at(at.io.now + mapping.windowS * SECOND, { window: mapping.id } satisfies WindowDue)
      return
    }
    closeWindow(at, mapping)
    const to = mapping.function
    const by = { ...at, fd: null, from: to, region: '', host: '' }
    const found = take(
      by,
      queue,
      mapping.batchSize,
      getNumericAttribute(queue, 'VisibilityTimeout'),
      to,
      room(at, queue),
    )
    // The others of a FIFO queue wait for earlier ones of their groups.
    if (found.length === 0) return
    const batch = found.filter((message) => isWanted(mapping, recordOf(at, queue, message)))
    for (const message of found) if (!batch.includes(message)) settle(by, queue, message.receipt!)
    // A message of a loop that was stopped counts as failed, and returns after its visibility timeout.
    const allowed = batch.filter(({ lineage }) => !isStopped(at, to, lineage))
    if (allowed.length > 0) invoke(at, mapping, queue, allowed)
    else if (batch.some(({ visibleAt }) => visibleAt <= at.io.now)) return
  }
  if (mapping.running === 0 && !hasWaiting(1)) mapping.busySince = null
}

/** Whether at least so many messages can be received, or as many as fit into one event. */
function hasVisible({ messages }: Queue, count: number, now: Ns): boolean {
  let [left, size] = [count, 0]
  return messages.some(
    ({ visibleAt, body }) => visibleAt <= now && (--left === 0 || (size += body.length) >= MAX_EVENT_BYTES),
  )
}

/** Tells of each message whether it still fits into an event. The first always does. */
function room(at: Inside, queue: Queue): (message: Message) => boolean {
  let size = 0
  return (message) => {
    const isFirst = size === 0
    size += encodeUtf8(JSON.stringify(recordOf(at, queue, message))).length + GROWTH
    return isFirst || size <= MAX_EVENT_BYTES
  }
}

/**
 * Whether a message fits one of the filters. Lambda deletes all others. A body in JSON is compared by its fields.
 * Source: https://docs.aws.amazon.com/lambda/latest/dg/with-sqs-filtering.html
 */
function isWanted({ filters }: Mapping, record: SqsRecord): boolean {
  return (
    filters.length === 0 ||
    filters.some((text) => {
      const policy = JSON.parse(text) as Policy
      return matches(
        policy,
        Array.isArray(policy['body']) ? record : { ...record, body: parseJson(record.body, record.body) },
      )
    })
  )
}

function limitOf({ io }: Pick<OperationContext, 'io'>, mapping: Mapping): number {
  mapping.busySince ??= io.now
  const grown = FIRST + PER_SECOND * Math.floor((io.now - mapping.busySince) / SECOND)
  return Math.min(MAX_CONCURRENCY, grown, mapping.maximumConcurrency ?? Infinity)
}

/** -1 stands for a window that is over: the next batch takes what is there. */
export function onBatchWindowEnd(at: Inside, { window }: WindowDue): void {
  const mapping = at.state.mappings.get(window)
  if (mapping) mapping.window = -1
}

export function onPauseEnd(at: Inside, { paused }: PauseDue): void {
  const mapping = at.state.mappings.get(paused)
  if (mapping?.platform === 'paused') delete mapping.platform
}

/**
 * AWS's own Lambda is always there. In a lab, a function can start after its queue, and must not lose a delivery by
 * that.
 */
function pause(at: Inside, mapping: Mapping, receipts: Readonly<Record<string, string>>): void {
  const queue = at.state.queues.get(extractResourceName(mapping.source))
  if (queue)
    for (const receipt of Object.values(receipts))
      undoReceive(at, queue, receipt, `${mapping.function} has not started yet`)
  if (mapping.platform === 'paused') return
  mapping.platform = 'paused'
  at.io.at(at.io.now + SECOND, { paused: mapping.id } satisfies PauseDue)
}

function closeWindow({ io }: Pick<OperationContext, 'io'>, mapping: Mapping): void {
  if (mapping.window !== null && mapping.window !== -1) io.cancel(mapping.window)
  mapping.window = null
}

function invoke(at: Inside, mapping: Mapping, queue: Queue, batch: readonly Message[]): void {
  mapping.running++
  const headers = {
    'Content-Type': 'application/json',
    [SOURCE_HEADER]: queue.name,
    ...lineageHeaders(
      at,
      mapping.function,
      batch.map(({ lineage }) => lineage),
    ),
  }
  const body = encodeUtf8(JSON.stringify({ Records: batch.map((message) => recordOf(at, queue, message)) }))
  const receipts = Object.fromEntries(batch.map(({ id, receipt }) => [id, receipt!]))
  call(
    at.io,
    at.state.calls,
    {
      method: 'POST',
      url: invocationUrl(mapping.function),
      headers,
      body,
      timeout: TIMEOUT,
      mostBody: MAX_EVENT_BYTES,
    },
    { kind: 'batch', mapping: mapping.id, receipts },
  )
}

type SqsRecord = Record<string, unknown> & { body: string }

/** Source: https://docs.aws.amazon.com/lambda/latest/dg/with-sqs.html */
const recordOf = (at: Inside, queue: Queue, message: Message): SqsRecord => ({
  messageId: message.id,
  receiptHandle: message.receipt,
  body: message.body,
  attributes: systemAttributes(at, message),
  messageAttributes: Object.fromEntries(
    Object.entries(message.attributes).map(([name, { DataType: dataType, StringValue: text, BinaryValue: binary }]) => [
      name,
      {
        ...(text === undefined ? {} : { stringValue: text }),
        ...(binary === undefined ? {} : { binaryValue: binary }),
        stringListValues: [],
        binaryListValues: [],
        dataType,
      },
    ]),
  ),
  md5OfBody: md5Hex(message.body),
  eventSource: 'aws:sqs',
  eventSourceARN: queue.arn,
  awsRegion: queue.arn.split(':')[3],
})

/** Deletes what the function has done. The rest comes back when its visibility timeout is over. */
export function batchEnded(at: Inside, id: string, receipts: Readonly<Record<string, string>>, outcome: Outcome): void {
  const mapping = at.state.mappings.get(id)
  if (!mapping) return
  mapping.running--
  if (mapping.isDeleted && mapping.running === 0) at.state.mappings.delete(id)
  if ('error' in outcome && outcome.isRefused && mapping.platform !== 'met') return pause(at, mapping, receipts)
  mapping.platform = 'met'
  const queue = at.state.queues.get(extractResourceName(mapping.source))
  if (!queue || 'error' in outcome || outcome.status >= 300 || getHeader(outcome, 'x-amz-function-error') !== undefined)
    return
  const failed = mapping.reportsFailures ? failuresIn(outcome.body, receipts) : []
  for (const [message, receipt] of Object.entries(receipts)) {
    if (!failed.includes(message))
      settle({ ...at, fd: null, from: mapping.function, region: '', host: '' }, queue, receipt)
  }
}

/**
 * The messages that a function reports as failed: all of them if it reports in a wrong way. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-errorhandling.html
 */
function failuresIn(body: string, receipts: Readonly<Record<string, string>>): string[] {
  const all = Object.keys(receipts)
  try {
    const result = JSON.parse(body === '' ? 'null' : body) as {
      batchItemFailures?: { itemIdentifier?: unknown }[] | null
    } | null
    const failures = result?.batchItemFailures ?? []
    if (!Array.isArray(failures)) return all
    const ids = failures.map((failure) => failure.itemIdentifier)
    return ids.every((id) => typeof id === 'string' && all.includes(id)) ? (ids as string[]) : all
  } catch {
    return all
  }
}
