import { PromqlError } from './errors.ts'

const UNITS: Record<string, number> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
  y: 31_536_000_000,
}

/** Parses a duration such as `1h30m` to ms; null if the text is not one. */
export function parsePromDuration(text: string): number | null {
  if (!/^(?:\d+(?:ms|[smhdwy]))+$/.test(text)) return null
  return [...text.matchAll(/(\d+)(ms|[smhdwy])/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * UNITS[unit!]!,
    0,
  )
}

/** Parses `12.5e3`, `0x1F`, `1_000`, `-Inf`, or a duration, which becomes seconds. */
export function parseNumberLiteral(text: string): number {
  const [, sign, rest = ''] = /^([+-]?)\s*(.*)$/s.exec(text)!
  const size = /^inf$/i.test(rest)
    ? Infinity
    : /^nan$/i.test(rest)
      ? NaN
      : (inSeconds(parsePromDuration(rest)) ?? Number(rest.replaceAll('_', '')))
  return sign === '-' ? -size : size
}

const inSeconds = (ms: number | null): number | null => (ms === null ? null : ms / 1000)

const ESCAPES: Record<string, string> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' }

/** Parses a quoted text with Go's escapes. Invalid UTF-8 becomes U+FFFD. */
export function parseStringLiteral(quoted: string): string {
  const inside = quoted.slice(1, -1)
  if (quoted.startsWith('`')) return inside
  const bytes: number[] = []
  const add = (text: string): void => {
    bytes.push(...new TextEncoder().encode(text))
  }
  for (const [token] of inside.matchAll(/\\(?:x[\da-fA-F]{2}|[0-7]{3}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[^])|[^\\]+/g)) {
    const kind = token[1] ?? ''
    if (!token.startsWith('\\')) add(token)
    else if (token.length === 2) add(ESCAPES[kind] ?? (/[\\"'`]/.test(kind) ? kind : unknown(token)))
    else if (kind === 'x') bytes.push(parseInt(token.slice(2), 16))
    else if (/[uU]/.test(kind)) add(String.fromCodePoint(Math.min(parseInt(token.slice(2), 16), 0x10ffff)))
    else bytes.push(parseInt(token.slice(1), 8) & 0xff)
  }
  return new TextDecoder().decode(new Uint8Array(bytes))
}

function unknown(escape: string): never {
  throw new PromqlError(`unknown escape sequence ${escape}`)
}

/** Formats a number like `count_values`: all digits, no exponent. */
export function formatDecimal(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf'
  const [, sign, whole = '', part = '', exponent] = /^(-?)(\d+)(?:\.(\d+))?(?:e([+-]\d+))?$/.exec(String(value))!
  if (exponent === undefined) return Object.is(value, -0) ? '-0' : String(value)
  const digits = whole + part
  const point = whole.length + Number(exponent)
  return sign + (point <= 0 ? `0.${'0'.repeat(-point)}${digits}` : digits.padEnd(point, '0'))
}
