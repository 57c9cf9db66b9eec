import type { Row, Table } from './types.ts'
import { entriesFrom, put, remove, newSortedMap } from './sorted-map.ts'
import { rowKey } from './key.ts'
import { sortableNumber } from './number.ts'
import type { Item } from './value.ts'

/**
 * How long an expired item stays, in ms. AWS promises only to delete it within a few days: programs must not rely on
 * it. https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/TTL.html
 */
const STAYS = 10 * 60 * 1000
const OLDEST = 5 * 365 * 24 * 3600 * 1000

export function startTimeToLive(table: Table, attribute: string, now: number): void {
  table.timeToLive = { attribute, ends: newSortedMap() }
  for (const { value: row } of table.rows.blocks.flat()) trackItemExpiry(table, undefined, row, now)
}

/** Keeps the order of ends as an item changes. */
export function trackItemExpiry(table: Table, old: Row | undefined, row: Row | undefined, now: number): void {
  const { timeToLive } = table
  if (!timeToLive) return
  const [before, after] = [old, row].map((one) => one && endOf(one.item, timeToLive.attribute))
  const key = rowKey((row ?? old!).item, table.keys)
  if (before !== undefined) remove(timeToLive.ends, placeOf(before, key))
  // An end that was years ago is taken for a mistake.
  if (after !== undefined && after > now - OLDEST) put(timeToLive.ends, placeOf(after, key), { key, end: after })
}

const placeOf = (end: number, key: string): string => `${sortableNumber(String(end))} ${key}`

/** In ms. The attribute is a number of seconds since 1970; with any other type an item does not expire. */
function endOf(item: Item, attribute: string): number | undefined {
  const value = item.get(attribute)
  const end = value?.type === 'N' ? Math.floor(Number(value.value)) * 1000 : NaN
  return Number.isSafeInteger(end) ? end : undefined
}

/** When the next expired item is deleted; null if none will be. */
export function nextDeletion({ timeToLive }: Table): number | null {
  const first = timeToLive?.ends.blocks[0]?.[0]
  return first ? first.value.end + STAYS : null
}

/** The keys of the items whose time has come. */
export function listExpiredKeys({ timeToLive }: Table, now: number): string[] {
  const keys: string[] = []
  for (const { value } of timeToLive ? entriesFrom(timeToLive.ends, '') : []) {
    if (value.end + STAYS > now) break
    keys.push(value.key)
  }
  return keys
}
