import { isRecord } from '../../lib/is-record.ts'
import { parseJsonPath, selectJsonPath, type Step } from '../../lib/jsonpath.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { compilePythonRegex } from './python-regex.ts'
import { isEqual, parsePythonNumber } from './python-values.ts'

/**
 * Runs the probe of a tolerance with `type: probe`. The probe gets the value, and the tolerance is met if it returns
 * something true.
 */
type AskProbe = (probe: Record<string, unknown>, value: unknown) => Promise<unknown>

/**
 * Whether a probe's output is within its tolerance, by the rules of chaoslib's hypothesis.py. Booleans and texts are
 * compared. A number is a status or the value itself, a pair is a range, and any other list contains the allowed
 * values. Objects can be regex, jsonpath, range or probe.
 */
export async function isWithinTolerance(tolerance: unknown, value: unknown, ask: AskProbe): Promise<boolean> {
  const status = isRecord(value) && 'status' in value ? value['status'] : undefined
  if (typeof tolerance === 'number') return isEqual(status ?? value, tolerance)
  if (Array.isArray(tolerance)) {
    if (status === undefined && tolerance.length === 2) return isBetween(tolerance[0], value, tolerance[1])
    return tolerance.some((one) => isEqual(one, status ?? value))
  }
  if (!isRecord(tolerance)) return isEqual(tolerance, value)
  switch (tolerance['type']) {
    case 'probe':
      return Boolean(await ask(tolerance, value))
    case 'regex':
      return matchesPattern(tolerance, value)
    case 'range':
      return isInRange(tolerance, value)
    default:
      return matchesPath(tolerance, value)
  }
}

/** Thrown if a tolerance cannot be applied to a value. chaoslib ends with a TypeError then. */
export class CannotTell extends Error {}

function targetOf({ target }: Record<string, unknown>, value: unknown): unknown {
  return typeof target === 'string' && isRecord(value) && target in value ? value[target] : value
}

const isBetween = (low: unknown, value: unknown, high: unknown): boolean =>
  typeof value === typeof low && (low as number) <= (value as number) && (value as number) <= (high as number)

function matchesPattern(tolerance: Record<string, unknown>, value: unknown): boolean {
  const text = targetOf(tolerance, value)
  if (typeof text === 'string') return compilePythonRegex(String(tolerance['pattern'])).test(text)
  const what = tolerance['target'] === 'body' ? 'the body is JSON' : 'the value is not a string'
  throw new CannotTell(
    `a regex can only search a string, but ${what}. Write {type: jsonpath, ${tolerance['target'] === undefined ? '' : `target: ${String(tolerance['target'])}, `}path: "$.status", expect: ok}.`,
  )
}

function isInRange(tolerance: Record<string, unknown>, value: unknown): boolean {
  const [low, high] = tolerance['range'] as [number, number]
  const found = parsePythonNumber(targetOf(tolerance, value))
  return found !== null && low <= found && found <= high
}

function matchesPath(tolerance: Record<string, unknown>, value: unknown): boolean {
  const values = valuesAt(String(tolerance['path']), asJson(targetOf(tolerance, value)))
  if ('expect' in tolerance) {
    const { expect } = tolerance
    return isEqual(values, Array.isArray(expect) ? expect : [expect])
  }
  return (tolerance['count'] ?? null) === null ? values.length > 0 : values.length === tolerance['count']
}

function asJson(value: unknown): unknown {
  if (typeof value !== 'string') return value
  return parseJson(value, value)
}

/** Explains what is wrong with a tolerance, and how to correct it; null if it is valid. */
export function validateTolerance(
  tolerance: unknown,
  provider: 'http' | 'python' = 'python',
): [message: string, help: string] | null {
  if (provider === 'http' && ['string', 'boolean'].includes(typeof tolerance))
    return [
      `an HTTP response is {status, headers, body}, never ${JSON.stringify(tolerance)}`,
      'Write a status as a number, such as 200, a list of them, or {type: jsonpath, target: body, path: "$.status", expect: ok}.',
    ]
  if (typeof tolerance === 'number' && !Number.isInteger(tolerance))
    return [
      `a numeric tolerance must be a whole number, not ${tolerance}`,
      `Write a range: {type: range, range: [${tolerance}, ${tolerance}]}.`,
    ]
  if (['number', 'string', 'boolean'].includes(typeof tolerance) || Array.isArray(tolerance)) return null
  if (!isRecord(tolerance))
    return [
      'this probe needs a `tolerance`: its expected result',
      'Write a status such as 200, a string, true, a pair [0, 10], or {type: regex, pattern: ...}.',
    ]
  const { type, pattern, path, range } = tolerance
  if (type === 'probe')
    return isRecord(tolerance['provider'])
      ? null
      : ['a probe used as a tolerance needs a provider', 'The provider is called with the argument `value`.']
  if (type === 'regex')
    return isPattern(pattern)
      ? null
      : ['`pattern` is not a regular expression', 'For example {type: regex, target: body, pattern: "ok|degraded"}.']
  if (type === 'jsonpath')
    return typeof path === 'string' && parsePath(path)
      ? null
      : ['`path` is not a supported JSONPath', 'Use names, [0], [*] and .., as in $.orders[*].id']
  if (type === 'range')
    return Array.isArray(range) && range.length === 2 && range.every((n) => typeof n === 'number')
      ? null
      : ['`range` must be two numbers', 'For example {type: range, range: [0, 0.5]}.']
  return [
    `there is no tolerance type ${JSON.stringify(type ?? null)}`,
    'The types are regex, jsonpath, range and probe.',
  ]
}

function isPattern(pattern: unknown): boolean {
  if (typeof pattern !== 'string') return false
  try {
    compilePythonRegex(pattern)
    return true
  } catch {
    return false
  }
}

/** Returns null for an invalid path, and for slices and filters, which Chaos Toolkit's library writes differently. */
export function parsePath(path: string): Step[] | null {
  const steps = path.trim().startsWith('$') ? parseJsonPath(path.trim().slice(1)) : null
  return steps?.some(({ kind }) => kind === 'slice' || kind === 'filter') ? null : steps
}

export const valuesAt = (path: string, value: unknown): unknown[] => selectJsonPath(parsePath(path) ?? [], value)
