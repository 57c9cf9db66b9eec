/**
 * Entries in the order of their keys. They are in blocks, so that adding one moves a few hundred others at most,
 * however many there are. Plain data, as all state of a simulated server.
 */
export interface SortedMap<T> {
  blocks: Entry<T>[][]
  size: number
}
export interface Entry<T> {
  key: string
  value: T
}

const FULL = 512

export const newSortedMap = <T>(): SortedMap<T> => ({ blocks: [], size: 0 })

/** The first index from 0 to `length` at which `isAfter` is true; it is true from there on. */
function firstIndex(length: number, isAfter: (index: number) => boolean): number {
  let [low, high] = [0, length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (isAfter(middle)) high = middle
    else low = middle + 1
  }
  return low
}

/** The place of the first entry whose key is not below this one. */
function seek<T>({ blocks }: SortedMap<T>, key: string): [block: number, index: number] {
  const block = firstIndex(blocks.length, (at) => blocks[at]!.at(-1)!.key >= key)
  const entries = blocks[block] ?? []
  return [block, firstIndex(entries.length, (at) => entries[at]!.key >= key)]
}

export function find<T>(all: SortedMap<T>, key: string): T | undefined {
  const [block, index] = seek(all, key)
  const entry = all.blocks[block]?.[index]
  return entry?.key === key ? entry.value : undefined
}

export function put<T>(all: SortedMap<T>, key: string, value: T): void {
  const [found, index] = seek(all, key)
  // A key above all others goes to the end of the last block.
  const block = Math.min(found, Math.max(all.blocks.length - 1, 0))
  const entries = (all.blocks[block] ??= [])
  const at = block === found ? index : entries.length
  if (entries[at]?.key === key) {
    entries[at] = { key, value }
    return
  }
  entries.splice(at, 0, { key, value })
  all.size++
  if (entries.length > FULL) all.blocks.splice(block + 1, 0, entries.splice(FULL / 2))
}

export function remove<T>(all: SortedMap<T>, key: string): void {
  const [block, index] = seek(all, key)
  const entries = all.blocks[block]
  if (entries?.[index]?.key !== key) return
  entries.splice(index, 1)
  all.size--
  if (entries.length === 0) all.blocks.splice(block, 1)
}

/** The entries from this key on. */
export function* entriesFrom<T>(all: SortedMap<T>, key: string): Generator<Entry<T>> {
  let [block, index] = seek(all, key)
  for (; block < all.blocks.length; block++, index = 0) {
    for (const entries = all.blocks[block]!; index < entries.length; index++) yield entries[index]!
  }
}

/** The entries below this key, the last one first. */
export function* entriesBefore<T>(all: SortedMap<T>, key: string): Generator<Entry<T>> {
  let [block, index] = seek(all, key)
  for (; block >= 0; block--, index = all.blocks[block]?.length ?? 0) {
    for (const entries = all.blocks[block] ?? []; index > 0; index--) yield entries[index - 1]!
  }
}
