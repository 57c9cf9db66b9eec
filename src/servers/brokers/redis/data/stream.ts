import { UNSIGNED_MAX } from '../wire/numbers.ts'
import { insert, lowerBoundById, removeId, findById } from './sorted-array.ts'
import { PER_ELEMENT } from './sizes.ts'

/** A stream. An id is a single 128-bit number, milliseconds followed by the sequence, so ids compare as numbers. */
export interface Stream {
  type: 'stream'
  entries: StreamEntry[]
  lastId: bigint
  /** The highest id that was deleted from the middle of the stream. */
  deletedId: bigint
  added: number
  groups: Map<string, Group>
  bytes: number
}

/** `fields` alternates names and values. `message` is the entry's number in the event log. */
export interface StreamEntry {
  id: bigint
  fields: string[]
  message: number
}

export interface Group {
  lastId: bigint
  /** How many entries up to `lastId` were read; null if that is unknown. */
  read: number | null
  consumers: Map<string, Consumer>
  /** Delivered entries without an acknowledgement, by id. */
  pending: Pending[]
  /** F29: ids to deliver again. */
  again: bigint[]
  /** Earlier deliveries of entries that are no longer pending but may be delivered again. */
  attempts: Map<bigint, number>
}

export interface Consumer {
  name: string
  process: string
  seenAt: number
  fd: number
}
export interface Pending {
  id: bigint
  consumer: string
  deliveredAt: number
  count: number
  message: number
}

export const packStreamId = (ms: bigint, seq: bigint): bigint => (ms << 64n) | seq
export const getIdMs = (id: bigint): bigint => id >> 64n
export const getIdSeq = (id: bigint): bigint => id & UNSIGNED_MAX
export const formatStreamId = (id: bigint): string => `${getIdMs(id)}-${getIdSeq(id)}`
export const MAX_STREAM_ID = packStreamId(UNSIGNED_MAX, UNSIGNED_MAX)

export const newStream = (): Stream => ({
  type: 'stream',
  entries: [],
  lastId: 0n,
  deletedId: 0n,
  added: 0,
  groups: new Map(),
  bytes: 0,
})
export const newGroup = (lastId: bigint, read: number | null): Group => ({
  lastId,
  read,
  consumers: new Map(),
  pending: [],
  again: [],
  attempts: new Map(),
})

const bytesOf = ({ fields }: StreamEntry): number =>
  fields.reduce((sum, field) => sum + field.length + PER_ELEMENT / 4, PER_ELEMENT)

export function addEntry(stream: Stream, entry: StreamEntry): void {
  stream.entries.push(entry)
  stream.lastId = entry.id
  stream.added++
  stream.bytes += bytesOf(entry)
}

export const findStreamEntry = ({ entries }: Stream, id: bigint): StreamEntry | undefined => findById(entries, id)

export function removeEntry(stream: Stream, id: bigint): StreamEntry | undefined {
  const entry = removeId(stream.entries, id)
  if (entry === undefined) return undefined
  stream.bytes -= bytesOf(entry)
  if (id > stream.deletedId) stream.deletedId = id
  return entry
}

/** Removes the first `count` entries. */
export function removeFirst(stream: Stream, count: number): StreamEntry[] {
  const gone = stream.entries.splice(0, count)
  for (const entry of gone) stream.bytes -= bytesOf(entry)
  return gone
}

/** Entries between two ids, both included. With `reverse`, the newest comes first. */
export function listEntriesBetween(
  { entries }: Stream,
  from: bigint,
  to: bigint,
  count: number,
  reverse = false,
): StreamEntry[] {
  const start = lowerBoundById(entries, from)
  const end = lowerBoundById(entries, to + 1n)
  if (start >= end) return []
  return reverse
    ? entries.slice(Math.max(start, end - count), end).reverse()
    : entries.slice(start, Math.min(end, start + count))
}

export const firstId = ({ entries }: Stream): bigint => entries[0]?.id ?? 0n

/** How many entries a group has not read; null if deletions have made that unknown. */
export function computeGroupLag(stream: Stream, group: Group): number | null {
  if (stream.added === 0) return 0
  if (group.read !== null && !hasGaps(stream, group.lastId)) return stream.added - group.read
  const read = countEntriesUpTo(stream, group.lastId)
  return read === null ? null : stream.added - read
}

/** Whether an entry was deleted at or after `from`. */
function hasGaps(stream: Stream, from: bigint): boolean {
  if (stream.entries.length === 0 || stream.deletedId === 0n) return false
  return from <= stream.deletedId
}

/** How many entries were ever added up to an id; null if that is unknown. */
export function countEntriesUpTo(stream: Stream, id: bigint): number | null {
  if (stream.added === 0) return 0
  if (stream.entries.length === 0 && id < stream.lastId) return stream.added
  if (id === stream.lastId) return stream.added
  if (id > stream.lastId) return null
  if (stream.deletedId === 0n || stream.deletedId < firstId(stream)) {
    if (id < firstId(stream)) return stream.added - stream.entries.length
    if (id === firstId(stream)) return stream.added - stream.entries.length + 1
  }
  return null
}

/** Returns a consumer and updates when it was last active. Creates it if it is new. */
export function touchConsumer(
  group: Group,
  name: string,
  process: string,
  fd: number,
  now: number,
): { consumer: Consumer; isNew: boolean } {
  const known = group.consumers.get(name)
  if (known) {
    Object.assign(known, { seenAt: now, process, fd })
    return { consumer: known, isNew: false }
  }
  const consumer = { name, process, seenAt: now, fd }
  group.consumers.set(name, consumer)
  return { consumer, isNew: true }
}

export const findPendingEntry = ({ pending }: Group, id: bigint): Pending | undefined => findById(pending, id)
export const addPending = ({ pending }: Group, one: Pending): void => insert(pending, one)
export const removePending = ({ pending }: Group, id: bigint): Pending | undefined => removeId(pending, id)
