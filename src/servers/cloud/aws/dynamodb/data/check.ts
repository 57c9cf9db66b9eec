import type { Table } from './types.ts'
import { invalid } from '../error.ts'
import type { Path } from '../expressions/path.ts'
import type { KeyAttribute, Keys } from './key.ts'
import { listKeyNames } from './table.ts'
import { itemBytes, type Item, type Value } from './value.ts'

const wrong = (what: string): Error => invalid(`One or more parameter values were invalid: ${what}`)
const NO_MATCH = 'The provided key element does not match the schema'

export const MAX_ITEM_BYTES = 400 * 1024
const MAX_HASH_KEY_BYTES = 2048
const MAX_RANGE_KEY_BYTES = 1024

/** Checks the keys of an item that is to be stored. */
export function checkItem(table: Table, item: Item): void {
  for (const key of table.keys) {
    const value = key && item.get(key.name)
    if (key && !value) throw wrong(`Missing the key ${key.name} in the item`)
    if (key && value!.type !== key.type)
      throw wrong(`Type mismatch for key ${key.name} expected: ${key.type} actual: ${value!.type}`)
  }
  checkSizes(table.keys, item)
  for (const index of table.indexes) {
    for (const key of index.keys) {
      const value = key && item.get(key.name)
      if (!value) continue
      if (value.type !== key.type)
        throw wrong(
          `Type mismatch for Index Key ${key.name} Expected: ${key.type} Actual: ${value.type} IndexName: ${index.name}`,
        )
      if (isEmpty(value)) {
        throw invalid(
          'One or more parameter values are not valid. A value specified for a secondary index key is not supported. ' +
            `The AttributeValue for a key attribute cannot contain an empty ${kindOf(key)} value. IndexName: ${index.name}, IndexKey: ${key.name}`,
        )
      }
    }
  }
}

/** Checks a key by which an item is looked up: it has the key attributes and no others. */
export function checkKey(keys: Keys, key: Item): void {
  if (key.size !== listKeyNames(keys).length || keys.some((one) => one && key.get(one.name)?.type !== one.type))
    throw invalid(NO_MATCH)
  checkSizes(keys, key)
}

/** Part of what a transaction checks before all else. */
export function checkNotEmpty(keys: Keys, item: Item): void {
  for (const key of keys) {
    const value = key && item.get(key.name)
    if (value && isEmpty(value)) {
      throw invalid(
        `One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty ${kindOf(value)} value. Key: ${key.name}`,
      )
    }
  }
}

const isEmpty = ({ type, value }: Value): boolean => (type === 'S' || type === 'B') && value === ''
const kindOf = ({ type }: { type: Value['type'] }): string => (type === 'B' ? 'binary' : 'string')

function checkSizes([hash, range]: Keys, item: Item): void {
  const bytes = ({ name, type }: KeyAttribute): number =>
    type === 'N' ? 0 : itemBytes(new Map([['', item.get(name)!]]))
  if (bytes(hash) > MAX_HASH_KEY_BYTES)
    throw wrong(`Size of hashkey has exceeded the maximum size limit of${MAX_HASH_KEY_BYTES} bytes`)
  if (range && bytes(range) > MAX_RANGE_KEY_BYTES)
    throw wrong(`Aggregated size of all range keys has exceeded the size limit of ${MAX_RANGE_KEY_BYTES} bytes`)
}

/** Keys have no parts that an expression could look into. */
export function checkKeyPaths(table: Table, paths: readonly Path[]): void {
  const nested = new Set(paths.filter((path) => path.length > 1).map(([attribute]) => attribute))
  const found = (keys: Keys): string | undefined => listKeyNames(keys).find((name) => nested.has(name))
  const [own, ofIndex] = [
    found(table.keys),
    table.indexes.map(({ keys }) => found(keys)).find((name) => name !== undefined),
  ]
  if (own ?? ofIndex) {
    throw invalid(
      `Key attributes must be scalars; list random access '[]' and map lookup '.' are not allowed: ${own ? `Key: ${own}` : `IndexKey: ${ofIndex}`}`,
    )
  }
}
