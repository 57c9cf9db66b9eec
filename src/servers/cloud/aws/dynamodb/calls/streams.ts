import { isoMillisecond } from '../../../../../lib/calendar.ts'
import type { Table } from '../data/types.ts'
import {
  jsonRecord,
  nextNumber,
  parseSequenceNumber,
  formatSequenceNumber,
  trim,
  viewTypes,
  type Stream,
} from '../data/stream.ts'
import { DynamoError, invalid } from '../error.ts'
import type { DynamoState, CallContext } from '../state.ts'
import { toKeySchema } from './describe.ts'
import type { Input } from './input.ts'

const ITERATOR_KEPT = 15 * 60 * 1000
const MAX_RECORDS = 1000

/** Starts a stream for a table, if the call asks for one. */
export function startStream(state: DynamoState, table: Table, input: Input, { now }: CallContext): void {
  const wanted = input.structure('StreamSpecification')
  if (!wanted?.flag('StreamEnabled')) return
  const view = wanted.choice('StreamViewType', viewTypes)
  if (!view)
    throw invalid(
      'One or more parameter values were invalid: StreamViewType must be specified when StreamEnabled is true',
    )
  const label = isoMillisecond(now).slice(0, -1)
  const arn = `${table.arn}/stream/${label}`
  const shard = `shardId-${String(now).padStart(20, '0')}-00000001`
  state.streams.set(arn, {
    arn,
    label,
    table: table.name,
    view,
    keys: table.keys,
    created: now,
    isOn: true,
    shard,
    records: [],
    first: 0,
  })
  table.stream = { arn, isOn: true }
}

export function stopStream(state: DynamoState, table: Table): void {
  const stream = table.stream && state.streams.get(table.stream.arn)
  if (stream) stream.isOn = false
  if (table.stream) table.stream.isOn = false
}

/** A template cannot know the time in a stream's name, so `stream/1` stands for the newest one of a table. */
export function requireStream(state: DynamoState, arn: string): Stream {
  const table = state.tables.get(/:table\/([^/]+)\/stream\/1$/.exec(arn)?.[1] ?? '')
  const stream = state.streams.get(table?.stream?.arn ?? arn)
  if (!stream)
    throw new DynamoError('ResourceNotFoundException', `Requested resource not found: Stream: ${arn} not found`)
  return stream
}

export function listStreams(state: DynamoState, input: Input): object {
  const table = input.text('TableName')
  const limit = input.number('Limit', { least: 1, most: 100 }) ?? 100
  const start = input.text('ExclusiveStartStreamArn')
  const all = [...state.streams.values()].filter((stream) => table === undefined || stream.table === table)
  const rest = all.slice(all.findIndex(({ arn }) => arn === start) + 1)
  const streams = rest
    .slice(0, limit)
    .map(({ arn, table: name, label }) => ({ StreamArn: arn, TableName: name, StreamLabel: label }))
  return { Streams: streams, ...(rest.length > limit ? { LastEvaluatedStreamArn: streams.at(-1)!.StreamArn } : {}) }
}

export function describeStream(state: DynamoState, input: Input): object {
  const stream = requireStream(state, input.neededText('StreamArn'))
  const range = {
    StartingSequenceNumber: formatSequenceNumber(0),
    ...(stream.isOn ? {} : { EndingSequenceNumber: formatSequenceNumber(Math.max(nextNumber(stream) - 1, 0)) }),
  }
  return {
    StreamDescription: {
      StreamArn: stream.arn,
      StreamLabel: stream.label,
      StreamStatus: stream.isOn ? 'ENABLED' : 'DISABLED',
      StreamViewType: stream.view,
      CreationRequestDateTime: stream.created / 1000,
      TableName: stream.table,
      KeySchema: toKeySchema(stream.keys),
      Shards: [{ ShardId: stream.shard, SequenceNumberRange: range }],
    },
  }
}

const POSITIONS = ['TRIM_HORIZON', 'LATEST', 'AT_SEQUENCE_NUMBER', 'AFTER_SEQUENCE_NUMBER', 'AT_TIMESTAMP'] as const

export function getShardIterator(state: DynamoState, input: Input, { now }: CallContext): object {
  const stream = requireStream(state, input.neededText('StreamArn'))
  if (input.neededText('ShardId') !== stream.shard)
    throw new DynamoError('ResourceNotFoundException', 'Requested resource not found: Shard does not exist')
  trim(stream, now)
  return { ShardIterator: iterator(stream, startOf(stream, input), now) }
}

function startOf(stream: Stream, input: Input): number {
  const type = input.choice('ShardIteratorType', POSITIONS)
  if (type === 'LATEST') return nextNumber(stream)
  if (type === 'TRIM_HORIZON') return stream.first
  if (type === 'AT_TIMESTAMP') {
    const at = (input.number('Timestamp') ?? 0) * 1000
    const found = stream.records.find((record) => record.at >= at)
    return found?.number ?? nextNumber(stream)
  }
  const number = parseSequenceNumber(input.neededText('SequenceNumber')) + (type === 'AFTER_SEQUENCE_NUMBER' ? 1 : 0)
  if (number < stream.first)
    throw new DynamoError(
      'TrimmedDataAccessException',
      'The operation attempted to read past the oldest stream record in a shard.',
    )
  return number
}

/** An iterator says all by itself: the stream, the next record, and when it was made. */
const iterator = ({ arn }: Stream, number: number, now: number): string => `${arn}|${number}|${now}`

export function getRecords(state: DynamoState, input: Input, { now }: CallContext): object {
  const [, arn = '', number, made] = /^(.*)\|(\d+)\|(\d+)$/.exec(input.neededText('ShardIterator')) ?? []
  if (number === undefined) throw invalid('Invalid ShardIterator')
  if (Number(made) + ITERATOR_KEPT < now)
    throw new DynamoError(
      'ExpiredIteratorException',
      'The shard iterator has expired and can no longer be used to retrieve stream records.',
    )
  const limit = input.number('Limit', { least: 1, most: MAX_RECORDS }) ?? MAX_RECORDS
  const stream = requireStream(state, arn)
  trim(stream, now)
  if (Number(number) < stream.first)
    throw new DynamoError(
      'TrimmedDataAccessException',
      'The operation attempted to read past the oldest stream record in a shard.',
    )
  const start = Number(number) - stream.first
  const records = stream.records.slice(start, start + limit)
  const next = Number(number) + records.length
  const isOver = !stream.isOn && next >= nextNumber(stream)
  return {
    Records: records.map((record) => jsonRecord(stream, record)),
    ...(isOver ? {} : { NextShardIterator: iterator(stream, next, now) }),
  }
}
