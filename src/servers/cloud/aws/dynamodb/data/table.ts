import type { Index, Row, Table } from './types.ts'
import { equal } from './compare.ts'
import { rowKey, type Keys } from './key.ts'
import { find, put, remove, newSortedMap } from './sorted-map.ts'
import { itemBytes, type Item } from './value.ts'

export const toRow = (item: Item): Row => ({ item, bytes: itemBytes(item) })
export const findRow = (table: Table, key: Item): Row | undefined => find(table.rows, rowKey(key, table.keys))

export const listKeyNames = (keys: Keys): string[] => keys.flatMap((key) => (key ? [key.name] : []))
/** The keys that identify an item in an index: its own, and those of the table. */
export const indexKeyNames = (table: Table, index: Index): string[] => [
  ...new Set([...listKeyNames(index.keys), ...listKeyNames(table.keys)]),
]

/** Where an index has an item; undefined if the item lacks one of its keys. */
export const indexKey = (table: Table, index: Index, item: Item): string | undefined =>
  index.keys.every((key) => !key || item.get(key.name)?.type === key.type)
    ? rowKey(item, index.keys) + rowKey(item, table.keys)
    : undefined

function projected(table: Table, index: Index, row: Row): Row {
  if (index.projection.type === 'ALL') return row
  const names = new Set([...indexKeyNames(table, index), ...index.projection.attributes])
  return toRow(new Map([...row.item].filter(([name]) => names.has(name))))
}

/** How an index changes with an item. Its old entry goes if its key changes. */
export interface IndexChange {
  index: Index
  old?: { key: string; row: Row }
  new?: { key: string; row: Row }
}

export function indexChanges(table: Table, old: Row | undefined, row: Row | undefined): IndexChange[] {
  const entry = (index: Index, one: Row | undefined): IndexChange['old'] => {
    const key = one && indexKey(table, index, one.item)
    return key === undefined ? undefined : { key, row: projected(table, index, one!) }
  }
  return table.indexes
    .map((index) => ({ index, old: entry(index, old), new: entry(index, row) }))
    .filter((change) => !isSame(change))
}

const isSame = ({ old, new: now }: IndexChange): boolean =>
  old?.key === now?.key && (!old || equal({ type: 'M', value: old.row.item }, { type: 'M', value: now!.row.item }))

/** Puts an item in the place of another with the same key; either may be missing. */
export function replace(table: Table, old: Row | undefined, row: Row | undefined, changes: IndexChange[]): void {
  const key = rowKey((row ?? old!).item, table.keys)
  if (row) put(table.rows, key, row)
  else remove(table.rows, key)
  table.bytes += (row?.bytes ?? 0) - (old?.bytes ?? 0)
  for (const { index, old: before, new: after } of changes) {
    if (before && before.key !== after?.key) remove(index.rows, before.key)
    if (after) put(index.rows, after.key, after.row)
    index.bytes += (after?.row.bytes ?? 0) - (before?.row.bytes ?? 0)
  }
}

/** Fills a new index with the items that are there already. */
export function backfillIndex(table: Table, index: Index): void {
  index.rows = newSortedMap()
  index.bytes = 0
  for (const { value: row } of table.rows.blocks.flat()) {
    const key = indexKey(table, index, row.item)
    if (key === undefined) continue
    const entry = projected(table, index, row)
    put(index.rows, key, entry)
    index.bytes += entry.bytes
  }
}
