/**
 * Turns plain data into JSON and back. It keeps what `structuredClone` keeps: maps, sets, typed arrays, special numbers
 * and objects that occur twice. The bytes of typed arrays are stored elsewhere. Decoding builds only these types, so no
 * text can name a class or a function.
 */

/** Where some bytes are stored: their length, then the addresses of their blocks. */
export type Extent = number[]

/** A value that JSON has, or a tag followed by its contents. */
type Encoded = string | number | boolean | null | Encoded[]

const ARRAYS = [
  Uint8Array,
  Int8Array,
  Uint16Array,
  Int16Array,
  Uint32Array,
  Int32Array,
  Float32Array,
  Float64Array,
  BigUint64Array,
  BigInt64Array,
]

/** Throws if the value contains a function or an instance of another class. */
export function encode(root: unknown, store: (bytes: Uint8Array) => Extent): string {
  const seen = new Map<object, number>()

  function visit(value: unknown): Encoded {
    if (value === null || typeof value === 'string' || typeof value === 'boolean') return value
    if (typeof value === 'number') {
      if (Object.is(value, -0)) return ['number', '-0']
      return Number.isFinite(value) ? value : ['number', String(value)]
    }
    if (value === undefined) return ['undefined']
    if (typeof value === 'bigint') return ['bigint', String(value)]
    if (typeof value !== 'object') throw new Error(`a ${typeof value} cannot be saved`)
    const known = seen.get(value)
    if (known !== undefined) return ['seen', known]
    seen.set(value, seen.size)
    return visitObject(value)
  }

  function visitObject(value: object): Encoded {
    if (Array.isArray(value)) {
      const items: Encoded[] = ['array']
      for (let i = 0; i < value.length; i++) items.push(i in value ? visit(value[i]) : ['hole'])
      return items
    }
    const prototype: unknown = Object.getPrototypeOf(value)
    if (prototype === Object.prototype) return pairs('object', Object.entries(value))
    if (prototype === null) return pairs('dictionary', Object.entries(value))
    if (value instanceof Map) return pairs('map', value)
    if (value instanceof Set) return ['set', ...[...value].map(visit)]
    if (value instanceof Date) return ['date', visit(value.getTime())]
    if (value instanceof RegExp) return ['regexp', value.source, value.flags]
    const kind = ARRAYS.findIndex((type) => value instanceof type)
    if (kind < 0) throw new Error(`an instance of ${value.constructor.name} cannot be saved`)
    const { buffer, byteOffset, byteLength } = value as Uint8Array
    return ['bytes', kind, store(new Uint8Array(buffer, byteOffset, byteLength))]
  }

  function pairs(tag: string, entries: Iterable<[unknown, unknown]>): Encoded {
    const items: Encoded[] = [tag]
    for (const [key, value] of entries) items.push(visit(key), visit(value))
    return items
  }

  return JSON.stringify(visit(root))
}

/** `reserve` returns the buffer for an extent. It may be filled later. */
export function decode(text: string, reserve: (extent: Extent) => ArrayBuffer): unknown {
  const seen: object[] = []
  const note = <T extends object>(made: T): T => (seen.push(made), made)

  function visit(encoded: Encoded): unknown {
    if (!Array.isArray(encoded)) return encoded
    const [tag, first, second] = encoded
    switch (tag) {
      case 'undefined':
        return undefined
      case 'number':
        return Number(first)
      case 'bigint':
        return BigInt(first as string)
      case 'seen':
        return seen[Number(first)]
      case 'array':
        return fillArray(note([]), encoded)
      case 'object':
        return fill(note({}), encoded, define)
      case 'dictionary':
        return fill(note(Object.create(null) as object), encoded, define)
      case 'map':
        return fill(note(new Map()), encoded, (map, key, value) => map.set(key, value))
      case 'set': {
        const set = note(new Set())
        for (const item of encoded.slice(1)) set.add(visit(item))
        return set
      }
      case 'date':
        return note(new Date(visit(first!) as number))
      case 'regexp':
        return note(new RegExp(first as string, second as string))
      case 'bytes':
        return note(new ARRAYS[Number(first)]!(reserve(second as Extent)))
      default:
        throw new Error(`unknown tag: ${String(tag)}`)
    }
  }

  function fillArray(array: unknown[], encoded: Encoded[]): unknown[] {
    for (const item of encoded.slice(1)) {
      if (Array.isArray(item) && item[0] === 'hole') array.length++
      else array.push(visit(item))
    }
    return array
  }

  function fill<T>(made: T, encoded: Encoded[], set: (made: T, key: unknown, value: unknown) => void): T {
    for (let i = 1; i < encoded.length; i += 2) set(made, visit(encoded[i]!), visit(encoded[i + 1]!))
    return made
  }

  return visit(JSON.parse(text) as Encoded)
}

/** An assignment to `__proto__` would replace the prototype. */
function define(object: object, key: unknown, value: unknown): void {
  Object.defineProperty(object, String(key), { value, writable: true, enumerable: true, configurable: true })
}
