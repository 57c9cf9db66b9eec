import type { Row, Table } from './types.ts'
import { listKeyNames } from './table.ts'
import { jsonItem, type Item } from './value.ts'

export const viewTypes = ['NEW_IMAGE', 'OLD_IMAGE', 'NEW_AND_OLD_IMAGES', 'KEYS_ONLY'] as const
type ViewType = (typeof viewTypes)[number]

/** The changes of a table's items, in one shard, for a day. */
export interface Stream {
  arn: string
  label: string
  table: string
  view: ViewType
  keys: Table['keys']
  created: number
  isOn: boolean
  shard: string
  records: StreamRecord[]
  /** The number of the first record that is kept. Numbers count from 0. */
  first: number
}

export interface StreamRecord {
  number: number
  at: number
  event: 'INSERT' | 'MODIFY' | 'REMOVE'
  keys: Item
  old?: Item
  new?: Item
  bytes: number
  isExpiry: boolean
}

const KEPT = 24 * 3600 * 1000

/** Adds a change. Writing an item as it was before is none. */
export function recordChange(
  stream: Stream,
  old: Row | undefined,
  row: Row | undefined,
  now: number,
  isExpiry: boolean,
): void {
  trim(stream, now)
  const { view } = stream
  const item = (row ?? old!).item
  stream.records.push({
    number: nextNumber(stream),
    at: now,
    event: !old ? 'INSERT' : row ? 'MODIFY' : 'REMOVE',
    bytes: (old?.bytes ?? 0) + (row?.bytes ?? 0),
    isExpiry,
    keys: new Map(listKeyNames(stream.keys).map((name) => [name, item.get(name)!])),
    ...(old && (view === 'OLD_IMAGE' || view === 'NEW_AND_OLD_IMAGES') ? { old: old.item } : {}),
    ...(row && (view === 'NEW_IMAGE' || view === 'NEW_AND_OLD_IMAGES') ? { new: row.item } : {}),
  })
}

export const nextNumber = ({ first, records }: Stream): number => first + records.length

/** Forgets what is older than a day. */
export function trim(stream: Stream, now: number): void {
  const kept = stream.records.findIndex(({ at }) => at + KEPT > now)
  const gone = kept < 0 ? stream.records.length : kept
  if (gone === 0) return
  stream.records.splice(0, gone)
  stream.first += gone
}

/** A record's number as the API has it: 21 digits that grow. */
export const formatSequenceNumber = (number: number): string => `1${String(number + 1).padStart(20, '0')}`
export const parseSequenceNumber = (sequence: string): number => Number(sequence.slice(1)) - 1

/** A record as GetRecords returns it and as functions get it. */
export function jsonRecord({ arn, view }: Stream, one: StreamRecord): Record<string, unknown> {
  return {
    eventID: `${arn.slice(-3).replace(/\D/g, '0')}${String(one.number + 1).padStart(29, '0')}`,
    eventName: one.event,
    eventVersion: '1.1',
    eventSource: 'aws:dynamodb',
    awsRegion: arn.split(':')[3],
    dynamodb: {
      ApproximateCreationDateTime: Math.floor(one.at / 1000),
      Keys: jsonItem(one.keys),
      ...(one.new ? { NewImage: jsonItem(one.new) } : {}),
      ...(one.old ? { OldImage: jsonItem(one.old) } : {}),
      SequenceNumber: formatSequenceNumber(one.number),
      SizeBytes: one.bytes,
      StreamViewType: view,
    },
    ...(one.isExpiry ? { userIdentity: { Type: 'Service', PrincipalId: 'dynamodb.amazonaws.com' } } : {}),
  }
}
