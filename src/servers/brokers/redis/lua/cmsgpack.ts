import { encodeFloat, decodeFloat, encodeInteger, decodeInteger } from './binary.ts'
import { badArgument, toLuaList, raise, checkStringArg, type Library, type LuaValue, type Spend } from './values.ts'

/** Deeper tables are packed as nil. */
const MAX_PACK_DEPTH = 16
const MAX_UNPACK_DEPTH = 1000

/** MessagePack, as Redis's library writes and reads it. */
export const cmsgpack = (spend: Spend): Library => ({
  pack: (...values) =>
    values.length === 0
      ? badArgument(0, 'pack', 'MessagePack pack needs input.')
      : [values.map((value) => pack(value!, 0, spend)).join('')],
  unpack: (text) => unpack(checkStringArg(text, 1, 'unpack')),
})

const tagged = (tag: number, value = 0, size = 0): string => String.fromCharCode(tag) + encodeInteger(value, size)

/** The head of a string, an array or a map. `wide` is the tag for 16 bits; that for 32 follows it. */
const head = (length: number, short: number, most: number, wide: number): string =>
  length <= most ? tagged(short + length) : length < 2 ** 16 ? tagged(wide, length, 2) : tagged(wide + 1, length, 4)

function pack(value: LuaValue, depth: number, spend: Spend): string {
  spend(10 + (typeof value === 'string' ? value.length / 8 : 0))
  if (typeof value === 'boolean') return tagged(value ? 0xc3 : 0xc2)
  if (typeof value === 'number') return packNumber(value)
  if (typeof value === 'string') {
    const { length } = value
    return (length > 31 && length < 256 ? tagged(0xd9, length, 1) : head(length, 0xa0, 31, 0xda)) + value
  }
  if (!(value instanceof Map) || depth === MAX_PACK_DEPTH) return tagged(0xc0)
  const list = Array.from({ length: value.size }, (_, i) => value.get(i + 1))
  const isList = !list.includes(undefined)
  const items = isList ? (list as LuaValue[]) : [...value].flat()
  const start = isList ? head(value.size, 0x90, 15, 0xdc) : head(value.size, 0x80, 15, 0xde)
  return start + items.map((item) => pack(item, depth + 1, spend)).join('')
}

function packNumber(value: number): string {
  if (!Number.isInteger(value) || value >= 2 ** 63 || value < -(2 ** 63))
    return Math.fround(value) === value ? tagged(0xca) + encodeFloat(value, 4) : tagged(0xcb) + encodeFloat(value, 8)
  if (value >= -32 && value < 128) return encodeInteger(value, 1)
  const step = [8, 16, 32, 64].findIndex((bits) => (value < 0 ? value >= -(2 ** (bits - 1)) : value < 2 ** bits))
  return tagged((value < 0 ? 0xd0 : 0xcc) + step, value, 2 ** step)
}

function unpack(text: string): LuaValue[] {
  let at = 0
  const take = (size: number): string =>
    at + size > text.length ? raise('Missing bytes in input.') : text.slice(at, (at += size))
  const count = (step: number): number => decodeInteger(take(2 ** step), false)
  function many(length: number, depth: number): LuaValue[] {
    if (depth > MAX_UNPACK_DEPTH) raise('stack overflow (too many nested values)')
    const items: LuaValue[] = []
    while (items.length < length) items.push(next(depth + 1))
    return items
  }
  function map(length: number, depth: number): LuaValue {
    const items = many(2 * length, depth)
    return new Map(Array.from({ length }, (_, i) => [items[2 * i]!, items[2 * i + 1]!]))
  }
  function next(depth: number): LuaValue {
    const tag = count(0)
    if (tag < 0x80) return tag
    if (tag < 0x90) return map(tag - 0x80, depth)
    if (tag < 0xa0) return toLuaList(many(tag - 0x90, depth))
    if (tag < 0xc0) return take(tag - 0xa0)
    if (tag >= 0xe0) return tag - 256
    if (tag >= 0xde) return map(count(tag - 0xdd), depth)
    if (tag >= 0xdc) return toLuaList(many(count(tag - 0xdb), depth))
    if (tag >= 0xd9) return take(count(tag - 0xd9))
    if (tag >= 0xcc && tag <= 0xd3) return decodeInteger(take(2 ** (tag % 4)), tag >= 0xd0)
    if (tag === 0xca || tag === 0xcb) return decodeFloat(take(tag === 0xca ? 4 : 8))
    if (tag === 0xc2 || tag === 0xc3) return tag === 0xc3
    return tag === 0xc0 ? null : raise('Bad data format in input.')
  }
  const values: LuaValue[] = []
  while (at < text.length) values.push(next(0))
  return values
}
