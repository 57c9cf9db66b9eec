import { SOURCE_HEADER } from '../../../../contract/functions.ts'
import { msToNs } from '../../../../lib/time.ts'
import { getHeader } from '../../../../protocols/http/header.ts'
import { call, type Outcome } from '../../../http/call.ts'
import { encodeUtf8 } from '../../../payload.ts'
import { jsonRecord, nextNumber, type Stream, type StreamRecord } from '../dynamodb/data/stream.ts'
import { formatArn, extractResourceName, uuid } from '../ids.ts'
import { invocationUrl, TIMEOUT } from '../lambda-api/invoke.ts'
import type { Mapping } from '../lambda-api/types.ts'
import type { OperationContext } from '../service.ts'
import { matches, type Policy } from '../sns/filter.ts'
import { publish } from '../sns/publish.ts'
import { sendOne } from '../sqs/send.ts'
import { failureMessage } from './destination.ts'
import { advance, ended, type DiscardedBatch, type StreamReaderState, type Result } from './reader.ts'

/** A mapping's turn to look into its stream has come. */
export interface ReadDue {
  reads: string
}

type Inside = Pick<OperationContext, 'io' | 'state'>
type StreamMapping = Mapping & { stream: StreamReaderState }

/**
 * "four times per second": https://docs.aws.amazon.com/lambda/latest/dg/with-ddb.html. Nobody looks where nothing is
 * new.
 */
const POLL_MS = 250

/** Plans a look into each stream that has new records. */
export function scheduleStreamReads(at: Inside): void {
  for (const mapping of at.state.mappings.values()) {
    const stream = mapping.stream && mapping.isEnabled ? at.state.tables.streams.get(mapping.source) : undefined
    if (!stream || mapping.stream!.seen === nextNumber(stream)) continue
    mapping.stream!.seen = nextNumber(stream)
    plan(at, mapping as StreamMapping, Math.ceil((at.io.wall + 1) / POLL_MS) * POLL_MS)
  }
}

/** The next look is at this time (ms), or earlier if one was planned already. */
function plan({ io }: Inside, { id, stream: reading }: StreamMapping, time: number): void {
  if (reading.timer && reading.timer.at <= time) return
  if (reading.timer) io.cancel(reading.timer.id)
  reading.timer = { at: time, id: io.at(io.now + msToNs(time - io.wall), { reads: id } satisfies ReadDue) }
}

export function readDue(at: Inside, { reads }: ReadDue): void {
  const mapping = at.state.mappings.get(reads)
  if (!mapping?.stream) return
  mapping.stream.timer = null
  read(at, mapping as StreamMapping)
}

function read(at: Inside, mapping: StreamMapping): void {
  const stream = at.state.tables.streams.get(mapping.source)
  if (!stream || !mapping.isEnabled) return
  const { lanes, rules, filters } = mapping.stream
  const patterns = filters.map((text) => JSON.parse(text) as Policy)
  const isWanted = (record: StreamRecord): boolean =>
    patterns.length === 0 || patterns.some((pattern) => matches(pattern, jsonRecord(stream, record)))
  for (const lane of lanes) {
    let step = advance(lane, stream, rules, at.io.wall, isWanted)
    for (; step.kind === 'drop'; step = advance(lane, stream, rules, at.io.wall, isWanted))
      giveUp(at, mapping, stream, step.given, uuid(at.io))
    if (step.kind === 'send') invoke(at, mapping, stream, lane.index, step.records)
    else if (step.until !== null) plan(at, mapping, step.until)
  }
}

function invoke(
  { io, state }: Inside,
  mapping: StreamMapping,
  stream: Stream,
  lane: number,
  records: readonly StreamRecord[],
): void {
  const headers = { 'Content-Type': 'application/json', [SOURCE_HEADER]: stream.table }
  const body = encodeUtf8(
    JSON.stringify({
      Records: records.map((record) => ({ ...jsonRecord(stream, record), eventSourceARN: stream.arn })),
    }),
  )
  call(
    io,
    state.calls,
    {
      method: 'POST',
      url: invocationUrl(mapping.function),
      headers,
      body,
      timeout: TIMEOUT,
      mostBody: 6 * 1024 * 1024,
    },
    { kind: 'records', mapping: mapping.id, lane },
  )
}

/** The function has answered, or could not be called. */
export function recordsEnded(at: Inside, id: string, index: number, outcome: Outcome): void {
  const mapping = at.state.mappings.get(id) as StreamMapping | undefined
  const stream = mapping && at.state.tables.streams.get(mapping.source)
  const lane = mapping?.stream.lanes[index]
  if (!mapping || !stream || !lane?.isBusy) return
  const given = ended(lane, stream, mapping.stream.rules, resultOf(outcome), at.io.wall)
  if (given)
    giveUp(
      at,
      mapping,
      stream,
      given,
      'error' in outcome ? uuid(at.io) : (getHeader(outcome, 'x-amzn-requestid') ?? uuid(at.io)),
    )
  read(at, mapping)
}

function resultOf(outcome: Outcome): Result {
  if ('error' in outcome || outcome.status >= 300) return { kind: 'not-called' }
  if (getHeader(outcome, 'x-amz-function-error') !== undefined) return { kind: 'failed' }
  try {
    return { kind: 'returned', response: JSON.parse(outcome.body === '' ? 'null' : outcome.body) as unknown }
  } catch {
    return { kind: 'returned', response: null }
  }
}

/** Tells the destination, if there is one, which records no function has done. */
function giveUp(at: Inside, mapping: StreamMapping, stream: Stream, given: DiscardedBatch, requestId: string): void {
  const { io, state } = at
  const region = stream.arn.split(':')[3]!
  const functionArn = formatArn('lambda', region, state.account, `function:${mapping.function}`)
  const text = JSON.stringify(failureMessage(stream, given, { functionArn, requestId, now: io.wall }))
  const target = mapping.stream.onFailure
  const count = given.records.length
  io.log(
    `Gave up ${count === 1 ? 'one record' : `${count} records`} of the table ${stream.table} for ${mapping.function}: ${given.condition}`,
  )
  const own: OperationContext = { ...at, fd: null, from: mapping.function, region, host: '' }
  const queue = target === null ? undefined : state.queues.get(extractResourceName(target))
  const topic = target === null ? undefined : state.topics.get(target)
  if (topic) publish(own, topic, { Message: text })
  else if (queue) sendOne(own, queue, { MessageBody: text })
}
