import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'

/** Compares, formats and sends values as Python does, because the verdict of an experiment depends on it. */

/** Python's `==`: the order of a map's keys does not matter, and True equals 1. */
export function isEqual(one: unknown, other: unknown): boolean {
  if (Array.isArray(one))
    return Array.isArray(other) && one.length === other.length && one.every((item, i) => isEqual(item, other[i]))
  if (isRecord(one)) {
    const names = Object.keys(one)
    return (
      isRecord(other) &&
      names.length === Object.keys(other).length &&
      names.every((name) => Object.hasOwn(other, name) && isEqual(one[name], other[name]))
    )
  }
  return plain(one) === plain(other)
}
const plain = (value: unknown): unknown => (typeof value === 'boolean' ? Number(value) : (value ?? null))

/** str(). */
export const toPythonStr = (value: unknown): string => {
  if (typeof value === 'boolean') return value ? 'True' : 'False'
  return value === null || value === undefined
    ? 'None'
    : typeof value === 'object'
      ? JSON.stringify(value)
      : String(value)
}

/** Decimal(); null if the value is not a number. */
export function parsePythonNumber(value: unknown): number | null {
  if (typeof value === 'number' || typeof value === 'boolean') return Number(value)
  const text = typeof value === 'string' ? value.trim().replaceAll('_', '') : ''
  return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text) ? Number(text) : null
}

/** The query or form that requests makes of arguments: lists are repeated and None is left out. */
export function encodeFormArguments(given: unknown): string {
  if (!isRecord(given)) return given === null || given === undefined ? '' : toPythonStr(given)
  const pairs = Object.entries(given).flatMap(([name, value]) =>
    (Array.isArray(value) ? value : [value])
      .filter((one) => one !== null && one !== undefined)
      .map((one) => `${quote(name)}=${quote(toPythonStr(one))}`),
  )
  return pairs.join('&')
}
const quote = (text: string): string =>
  encodeURIComponent(text)
    .replaceAll('%20', '+')
    .replace(/[!'()*]/g, (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`)

/** Converts a variable's value by `env_var_type` (chaoslib's convert_to_type); undefined if that fails. */
export function convertEnvValue(value: unknown, type: unknown): unknown {
  const text = toPythonStr(value).trim()
  switch (type ?? 'str') {
    case 'str':
    case 'string':
    case 'bytes':
      return value
    case 'int':
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : /^[+-]?\d+$/.test(text) ? Number(text) : undefined
    case 'float':
    case 'number':
      return parsePythonNumber(value) ?? undefined
    case 'bool':
      return typeof value === 'boolean' ? value : !['false', '0', 'no'].includes(text.toLowerCase())
    case 'json':
      return typeof value === 'string' && value !== '' ? parseJson(value) : value
    default:
      return undefined
  }
}
