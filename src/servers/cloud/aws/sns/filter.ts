import { isRecord } from '../../../../lib/is-record.ts'

/**
 * Filter policies of subscriptions. Source:
 * https://docs.aws.amazon.com/sns/latest/dg/sns-subscription-filter-policies.html
 */
export interface Policy {
  readonly [key: string]: readonly unknown[] | Policy
}

/** Whether the values, of attributes or of a JSON body, have all that a policy names. */
export const matches = (policy: Policy, given: Readonly<Record<string, unknown>>): boolean =>
  Object.entries(policy).every(([key, wanted]) => {
    if (key === '$or' && Array.isArray(wanted)) return (wanted as Policy[]).some((one) => matches(one, given))
    const value = Object.hasOwn(given, key) ? given[key] : undefined
    if (!Array.isArray(wanted))
      return (Array.isArray(value) ? (value as unknown[]) : [value]).some(
        (one) => isRecord(one) && matches(wanted as Policy, one),
      )
    const values = value === undefined ? undefined : Array.isArray(value) ? (value as unknown[]) : [value]
    return (wanted as unknown[]).some((pattern) => fits(pattern, values))
  })

function fits(pattern: unknown, values: readonly unknown[] | undefined): boolean {
  if (isRecord(pattern) && 'exists' in pattern) return pattern['exists'] === (values !== undefined)
  return (
    values?.some((value) =>
      isRecord(pattern)
        ? Object.entries(pattern).every(([name, operand]) => PATTERNS[name]?.(value, operand) ?? false)
        : value === pattern,
    ) ?? false
  )
}

const list = (operand: unknown): unknown[] => (Array.isArray(operand) ? operand : [operand])
const isText = (value: unknown, test: (text: string) => boolean): boolean => typeof value === 'string' && test(value)

const PATTERNS: Readonly<Record<string, (value: unknown, operand: unknown) => boolean>> = {
  prefix: (value, operand) => isText(value, (text) => text.startsWith(String(operand))),
  suffix: (value, operand) => isText(value, (text) => text.endsWith(String(operand))),
  'equals-ignore-case': (value, operand) =>
    isText(value, (text) => text.toLowerCase() === String(operand).toLowerCase()),
  'anything-but': (value, operand) => (isRecord(operand) ? !fits(operand, [value]) : !list(operand).includes(value)),
  wildcard: (value, operand) => isText(value, (text) => hasForm(text, String(operand).split('*'))),
  cidr: (value, operand) => isText(value, (text) => inNetwork(text, String(operand))),
  numeric: (value, operand) => typeof value === 'number' && inRange(value, list(operand)),
}

/** Whether a text begins and ends with the outer parts, and has the others between them, in order. */
function hasForm(text: string, parts: readonly string[]): boolean {
  const [first = '', last = ''] = [parts[0], parts.at(-1)]
  if (parts.length === 1) return text === first
  let at = first.length
  for (const part of parts.slice(1, -1)) {
    const found = text.indexOf(part, at)
    if (found < 0) return false
    at = found + part.length
  }
  return text.startsWith(first) && text.endsWith(last) && text.length - last.length >= at
}

/** Whether an address is in a network such as 10.0.0.0/24. */
function inNetwork(address: string, network: string): boolean {
  const [base = '', length] = network.split('/')
  const [bits, wanted] = [bitsOf(address), bitsOf(base)]
  return (
    bits !== '' && bits.length === wanted.length && bits.startsWith(wanted.slice(0, Number(length ?? wanted.length)))
  )
}

/** An IPv4 or IPv6 address as zeros and ones; '' if the text is neither. */
function bitsOf(address: string): string {
  const joined = (parts: readonly number[], width: number): string =>
    parts.map((part) => part.toString(2).padStart(width, '0')).join('')
  if (/^\d{1,3}(\.\d{1,3}){3}$/.test(address)) {
    const octets = address.split('.').map(Number)
    return octets.every((octet) => octet < 256) ? joined(octets, 8) : ''
  }
  const host = /^[\da-f:.]+$/i.test(address) ? URL.parse(`http://[${address}]`)?.hostname.slice(1, -1) : undefined
  if (host === undefined) return ''
  const [head = '', tail = ''] = host.split('::').map((half) =>
    joined(
      half
        .split(':')
        .filter(Boolean)
        .map((group) => parseInt(group, 16)),
      16,
    ),
  )
  return head.padEnd(128 - tail.length, '0') + tail
}

/** `range`: such as ['>', 0, '<=', 150]. */
function inRange(value: number, range: readonly unknown[]): boolean {
  for (let i = 0; i < range.length; i += 2) {
    const [sign, limit] = [range[i], Number(range[i + 1])]
    const holds =
      sign === '='
        ? value === limit
        : sign === '>'
          ? value > limit
          : sign === '>='
            ? value >= limit
            : sign === '<'
              ? value < limit
              : value <= limit
    if (!holds) return false
  }
  return true
}

/** What is wrong with a policy; null if nothing is. The texts are AWS's. */
export function validateFilterPolicy(policy: unknown, scope: string): string | null {
  if (!isRecord(policy)) return 'FilterPolicy: Filter must be an object'
  if (Object.keys(policy).length > 5) return 'FilterPolicy: Filter policy can not have more than 5 keys'
  for (const [key, wanted] of Object.entries(policy)) {
    if (key === '$or' && Array.isArray(wanted)) continue
    if (isRecord(wanted)) {
      if (scope !== 'MessageBody') return 'Filter policy scope MessageAttributes does not support nested filter policy'
      const inner = validateFilterPolicy(wanted, scope)
      if (inner !== null) return inner
    } else if (!Array.isArray(wanted)) return `FilterPolicy: "${key}" must be an object or an array`
    else {
      const unknown = wanted
        .filter(isRecord)
        .flatMap(Object.keys)
        .find((name) => name !== 'exists' && !Object.hasOwn(PATTERNS, name))
      if (unknown !== undefined) return `FilterPolicy: Unrecognized match type ${unknown}`
    }
  }
  return null
}
