import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import type { Outcome } from './acts.ts'

const snakeCase = (key: string): string =>
  key
    .replaceAll(/([a-z\d])([A-Z])/g, '$1_$2')
    .replaceAll('-', '_')
    .toLowerCase()

export const isIdKey = (key: string): boolean => /(^|_)(ids?|uuid|pk)$/.test(snakeCase(key))

const GENERATED_KEY = /(^|_)(token|at|time|timestamp|ts|created|updated)$/
const ADDRESS_KEY = /(^|_)(url|href|location|link|self|next)$/
const GENERATED_TEXT = /\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d|[\da-f]{8}-[\da-f]{4}-|[\da-f]{16}/

/** Whether a value looks like an id or a time, which a correct service may choose differently. */
export function looksGenerated(key: string, value: unknown): boolean {
  if (typeof value !== 'string' && typeof value !== 'number') return false
  if (isIdKey(key) || GENERATED_KEY.test(snakeCase(key))) return true
  return typeof value === 'string' && (GENERATED_TEXT.test(value) || (ADDRESS_KEY.test(key) && /\/.*\d/.test(value)))
}

/** The kind of thing that a key names: "order" for orders, orderId and order_ids. It is '' for a bare id. */
export const subjectOf = (key: string): string =>
  snakeCase(key)
    .replace(/(^|_)(ids?|uuid|pk)$/, '')
    .replace(/ies$/, 'y')
    .replace(/e?s$|e$/, '')

export interface Leaf {
  path: (string | number)[]
  value: unknown
}

/** The last key on the way to a value; '' if there is none. */
export const keyOf = (path: Leaf['path']): string => path.findLast((part) => typeof part === 'string') ?? ''

export function listLeaves(value: unknown, path: Leaf['path'] = []): Leaf[] {
  if (Array.isArray(value)) return value.flatMap((one, i) => listLeaves(one, [...path, i]))
  if (isRecord(value)) return Object.entries(value).flatMap(([key, one]) => listLeaves(one, [...path, key]))
  return [{ path, value }]
}

/** The keys whose values differ between two responses to the same request. */
export function findVaryingKeys(one: Outcome, other: Outcome): string[] {
  if (one.status !== other.status || one.status >= 300) return []
  const leavesOf = ({ body }: Outcome): Leaf[] => listLeaves(parseJson(body, body))
  const others = new Map(leavesOf(other).map(({ path, value }) => [JSON.stringify(path), value]))
  return leavesOf(one).flatMap(({ path, value }) => (others.get(JSON.stringify(path)) === value ? [] : keyOf(path)))
}
