import type { Stream } from './stream.ts'

/**
 * The kinds of values, as plain data. The file of each collection keeps its `bytes` up to date, the memory of its
 * elements.
 */
export interface Text {
  type: 'string'
  text: string
}
export interface List {
  type: 'list'
  items: Item[]
  bytes: number
}
export interface Hash {
  type: 'hash'
  fields: Map<string, string>
  bytes: number
}
export interface RedisSet {
  type: 'set'
  members: Set<string>
  bytes: number
}
/** `order`: the members by score, then by bytes. */
export interface SortedSet {
  type: 'zset'
  scores: Map<string, number>
  order: string[]
  bytes: number
}
export type Value = Text | List | Hash | RedisSet | SortedSet | Stream
export type Kind = Value['type']

/** An element of a list. `message` is its number in the event log, because lists serve as queues (SPEC B3). */
export interface Item {
  text: string
  message: number
}

/** The memory of a robj and its entry in the table of keys. */
const PER_KEY = 72
/** jemalloc rounds up to size classes. Rounding to multiples of 16 is close enough. */
const rounded = (length: number): number => (length + 15 + 9) & ~15

export function bytesOfEntry(key: string, value: Value): number {
  return PER_KEY + rounded(key.length) + (value.type === 'string' ? rounded(value.text.length) : value.bytes + 64)
}

export const isEmpty = (value: Value): boolean => {
  switch (value.type) {
    case 'list':
      return value.items.length === 0
    case 'hash':
      return value.fields.size === 0
    case 'set':
      return value.members.size === 0
    case 'zset':
      return value.order.length === 0
    case 'string':
    case 'stream':
      return false
  }
}

/**
 * The dataset at one moment, as in a file of Redis. `messages` is the number of messages so far, so that numbers are
 * not used twice (SPEC B3).
 */
export interface Snapshot {
  keys: { db: number; key: string; value: Value; expireAt: number | null }[]
  messages: number
}
