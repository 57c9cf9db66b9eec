import { encodeFloat, decodeFloat, encodeInteger, decodeInteger } from './binary.ts'
import {
  badArgument,
  checkNumberArg,
  raise,
  checkStringArg,
  type HostFunction,
  type Library,
  type LuaValue,
} from './values.ts'

/** The sizes on a 64-bit machine, by the lower-case letter. */
const SIZES: Record<string, number> = { b: 1, h: 2, i: 4, l: 8, t: 8, f: 4, d: 8, x: 1, c: 1, s: 0 }
const MAX_INTEGER_BYTES = 32

interface Field {
  letter: string
  size: number
  /** Turns bytes with the most significant first into the field's order, and back. */
  ordered(bytes: string): string
}

function fieldsOf(format: LuaValue | undefined, name: string): Field[] {
  let isBig = false
  return [...checkStringArg(format, 1, name).matchAll(/[iIc]\d+|[^ ]/g)].flatMap(([option]): Field[] => {
    const letter = option[0]!
    if (letter === '<' || letter === '>') {
      isBig = letter === '>'
      return []
    }
    if (letter === '!') raise("a lab's Redis has no alignment (!) in struct: pad with x")
    if (!'bBhHiIlLTfdxcs'.includes(letter)) badArgument(1, name, `invalid format option '${letter}'`)
    const size = option.length > 1 ? Number(option.slice(1)) : SIZES[letter.toLowerCase()]!
    if (letter !== 'c' && size > MAX_INTEGER_BYTES)
      raise(`integral size ${size} is larger than limit of ${MAX_INTEGER_BYTES}`)
    return [{ letter, size, ordered: isBig ? (bytes) => bytes : (bytes) => bytes.split('').reverse().join('') }]
  })
}

const pack: HostFunction = (format, ...values) => {
  let used = 0
  const parts = fieldsOf(format, 'pack').map(({ letter, size, ordered }) => {
    if (letter === 'x') return '\0'
    const value = values[used++]
    if (letter !== 'c' && letter !== 's')
      return ordered(
        ('fd'.includes(letter) ? encodeFloat : encodeInteger)(checkNumberArg(value, used + 1, 'pack'), size),
      )
    const text = checkStringArg(value, used + 1, 'pack')
    if (text.length < size) badArgument(used + 2, 'pack', 'string too short')
    return letter === 's' ? `${text}\0` : text.slice(0, size || text.length)
  })
  return [parts.join('')]
}

const unpack: HostFunction = (format, data, start) => {
  const text = checkStringArg(data, 2, 'unpack')
  let at = checkNumberArg(start ?? 1, 3, 'unpack') - 1
  if (!(at >= 0)) badArgument(3, 'unpack', 'offset must be 1 or greater')
  const take = (size: number): string =>
    size >= 0 && at + size <= text.length
      ? text.slice(at, (at += size))
      : badArgument(2, 'unpack', 'data string too short')
  const values: LuaValue[] = []
  for (const { letter, size, ordered } of fieldsOf(format, 'unpack')) {
    if (letter === 'x') take(1)
    else if (letter === 's') {
      const end = text.indexOf('\0', at)
      values.push(end < 0 ? raise('unfinished string in data') : take(end + 1 - at).slice(0, -1))
    } else if (letter === 'c') {
      const length = size || values.pop()
      values.push(typeof length === 'number' ? take(length) : raise("format 'c0' needs a previous size"))
    } else if ('fd'.includes(letter)) values.push(decodeFloat(ordered(take(size))))
    else values.push(decodeInteger(ordered(take(size)), letter === letter.toLowerCase()))
  }
  return [...values, at + 1]
}

/** Roberto Ierusalimschy's library for C structures, without alignment. */
export const struct: Library = {
  pack,
  unpack,
  size: (format) => [fieldsOf(format, 'size').reduce((sum, { size }) => sum + size, 0)],
}
