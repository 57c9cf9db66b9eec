import type { KeyAttribute, Keys } from './key.ts'
import type { SortedMap } from './sorted-map.ts'
import type { Item } from './value.ts'

/** What a table or an index may use each second. `left`: what it may still use, at the time `at` (ms). */
export interface Capacity {
  read: Allowance
  write: Allowance
}
export interface Allowance {
  units: number
  left: number
  at: number
}

/** Which attribute says when an item expires, and the keys of the items that do, in the order of their ends. */
interface TimeToLive {
  attribute: string
  ends: SortedMap<{ key: string; end: number }>
}

export interface Row {
  item: Item
  bytes: number
}

export const projectionTypes = ['ALL', 'INCLUDE', 'KEYS_ONLY'] as const
interface Projection {
  type: (typeof projectionTypes)[number]
  attributes: string[]
}

export interface Index {
  name: string
  /** A local one has the table's partition key, and its reads are consistent. */
  isLocal: boolean
  keys: Keys
  projection: Projection
  /** The items that have all of its keys, with the attributes that it projects. */
  rows: SortedMap<Row>
  bytes: number
  /** Null: on demand, or that of the table. */
  capacity: Capacity | null
}

export interface Table {
  name: string
  arn: string
  id: string
  /** In ms since 1970. */
  created: number
  attributes: KeyAttribute[]
  keys: Keys
  indexes: Index[]
  rows: SortedMap<Row>
  bytes: number
  /** Null: on demand. */
  capacity: Capacity | null
  timeToLive: TimeToLive | null
  /** Its newest stream, by its ARN, and whether changes still go there. */
  stream: { arn: string; isOn: boolean } | null
  isProtected: boolean
  tags: Map<string, string>
}
