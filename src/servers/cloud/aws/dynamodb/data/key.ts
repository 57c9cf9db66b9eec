import { toSortableString, type Scalar } from './compare.ts'
import type { Item } from './value.ts'

export interface KeyAttribute {
  name: string
  type: Scalar['type']
}
/** The partition key, and the sort key if there is one. */
export type Keys = [hash: KeyAttribute, range?: KeyAttribute]

/** The value of a key attribute, for an item that was checked. */
export const getKeyValue = (item: Item, { name }: KeyAttribute): Scalar => item.get(name) as Scalar

/** The end of one part of a key. It sorts below all that the part could go on with. */
export const END = '\x00\x01'
/** Greater than each character of a key. */
export const AFTER = '\u0100'
export const encodeKeyPart = (value: Scalar): string => toSortableString(value).replaceAll('\x00', '\x00\xff')

/**
 * Items are in the order of these texts. Partitions are in the order of a hash, as in DynamoDB, so that a scan does not
 * return them in the order in which they were written or named.
 */
export function encodePartitionKey(value: Scalar): string {
  const part = encodeKeyPart(value)
  return hashKey(part).toString(16).padStart(8, '0') + part + END
}

export const rowKey = (item: Item, [hash, range]: Keys): string =>
  encodePartitionKey(getKeyValue(item, hash)) + (range ? encodeKeyPart(getKeyValue(item, range)) + END : '')

/** FNV-1a, with its bits mixed once more at the end. */
export function hashKey(text: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  return (hash ^ (hash >>> 13)) >>> 0
}

/** Where a segment of a parallel scan begins. The one after the last begins after all items. */
export const segmentStart = (segment: number, segments: number): string =>
  segment === segments
    ? AFTER
    : Math.ceil((segment / segments) * 2 ** 32)
        .toString(16)
        .padStart(8, '0')
