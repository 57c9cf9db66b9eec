import { sprintf, formatGoValue } from './format.ts'
import type { TemplateFunction } from './execute.ts'
import { isTrue, getGoTypeName, WrongType, type Value } from './value.ts'

const MANY = Infinity

/** Go compares values of one type only: 100 is an int, $value a float64. */
function kindOf(value: Value): string {
  if (value === null || typeof value === 'object') throw new Error('invalid type for comparison')
  return getGoTypeName(value)
}

function incompatible(left: Value, right: Value): never {
  throw new Error(`incompatible types for comparison: ${getGoTypeName(left)} and ${getGoTypeName(right)}`)
}

function isEqual(left: Value, right: Value): boolean {
  if (kindOf(left) !== kindOf(right)) return incompatible(left, right)
  return left === right
}

function isLess(left: Value, right: Value): boolean {
  if (kindOf(left) !== kindOf(right)) return incompatible(left, right)
  if (typeof left === 'boolean') throw new Error('invalid type for comparison')
  return left! < right!
}

const comparison = (compare: (left: Value, right: Value) => boolean): TemplateFunction => ({
  takes: [2, 2],
  run: (left, right) => compare(left!, right!),
})

function print(values: readonly Value[]): string {
  // Between two operands that are no texts stands a blank.
  return values
    .map(
      (value, i) =>
        `${i > 0 && typeof value !== 'string' && typeof values[i - 1] !== 'string' ? ' ' : ''}${formatGoValue(value)}`,
    )
    .join('')
}

function lengthOf(value: Value): bigint {
  if (typeof value === 'string') return BigInt(new TextEncoder().encode(value).length)
  if (Array.isArray(value)) return BigInt(value.length)
  if (value instanceof Map) return BigInt(value.size)
  throw new Error(`len of type ${getGoTypeName(value)}`)
}

function index(from: Value, key: Value): Value {
  if (from instanceof Map) return typeof key === 'string' ? (from.get(key) ?? '') : wrongType('string', key)
  if (!Array.isArray(from)) throw new Error(`can't index item of type ${getGoTypeName(from)}`)
  if (typeof key !== 'bigint') throw new Error(`cannot index slice/array with type ${getGoTypeName(key)}`)
  return from[Number(key)] ?? outOfRange(key)
}

function outOfRange(index: bigint): never {
  throw new Error(`index out of range: ${index}`)
}

export function wrongType(wanted: string, value: Value): never {
  throw new WrongType(`wrong type for value; expected ${wanted}; got ${getGoTypeName(value)}`)
}

const HTML: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&#34;', "'": '&#39;' }

/** As Go escapes a value for the query of an address. */
export const queryEscape = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()*]/g, (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+')

/**
 * The functions that every template has; `and` and `or` are in execute.ts. Source:
 * https://pkg.go.dev/text/template#hdr-Functions
 */
export const BUILTINS: Record<string, TemplateFunction> = {
  and: { takes: [1, MANY], run: (value) => value! },
  or: { takes: [1, MANY], run: (value) => value! },
  not: { takes: [1, 1], run: (value) => !isTrue(value!) },
  eq: { takes: [2, MANY], run: (first, ...others) => others.some((one) => isEqual(first!, one)) },
  ne: comparison((left, right) => !isEqual(left, right)),
  lt: comparison(isLess),
  le: comparison((left, right) => isLess(left, right) || isEqual(left, right)),
  gt: comparison((left, right) => !isLess(left, right) && !isEqual(left, right)),
  ge: comparison((left, right) => !isLess(left, right)),
  len: { takes: [1, 1], run: (value) => lengthOf(value!) },
  index: { takes: [1, MANY], run: (from, ...keys) => keys.reduce(index, from!) },
  slice: {
    takes: [1, 3],
    run: (value, from = 0n, to) =>
      typeof value === 'string'
        ? value.slice(Number(from), to === undefined ? undefined : Number(to))
        : wrongType('string', value!),
  },
  print: { takes: [0, MANY], run: (...values) => print(values) },
  println: { takes: [0, MANY], run: (...values) => `${values.map(formatGoValue).join(' ')}\n` },
  printf: {
    takes: [1, MANY],
    run: (format, ...values) => (typeof format === 'string' ? sprintf(format, values) : wrongType('string', format!)),
  },
  html: { takes: [0, MANY], run: (...values) => print(values).replace(/[&<>"']/g, (one) => HTML[one]!) },
  js: {
    takes: [0, MANY],
    run: (...values) =>
      JSON.stringify(print(values))
        .slice(1, -1)
        .replace(/[<>&'=]/g, (one) => `\\u${one.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`),
  },
  urlquery: { takes: [0, MANY], run: (...values) => queryEscape(print(values)) },
}
