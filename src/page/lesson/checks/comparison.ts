import { isEqual, readLiteral, type Value } from './parse-literals.ts'

/** The two values that a check's message compares. */
export interface Comparison {
  /** The message with both values shortened to `{…}` or `[…]`. */
  message: string
  expected: Value
  actual: Value
}

interface LiteralMatch {
  value: Value
  from: number
  to: number
}

/** This much of a body has to be in a message to count as a quotation of it. */
const QUOTED = 40

/**
 * [U31] Finds the comparison in "ACTUAL, expected EXPECTED", "expected EXPECTED, but ... ACTUAL" and pytest's "expected
 * ACTUAL == EXPECTED". `body` is that of the response that the check is about: it completes a value that the message
 * has shortened.
 */
export function parseComparison(message: string, body: string): Comparison | null {
  const values = valuesIn(message, body)
  for (const [i, one] of values.entries()) {
    if (!message.slice(0, one.from).endsWith('expected ')) continue
    const [before, after] = [values[i - 1], values[i + 1]]
    const between = after === undefined ? '' : message.slice(one.to, after.from)
    if (between === ' == ') return compare(message, after!, one)
    if (/^, but [^,]*$/.test(between)) return compare(message, one, after!)
    if (before !== undefined && message.slice(before.to, one.from) === ', expected ')
      return compare(message, one, before)
  }
  return null
}

function valuesIn(message: string, body: string): LiteralMatch[] {
  const quoted = body.trim().replace(/\s+/g, ' ')
  const whole = readLiteral(body.trim(), 0)
  const found: LiteralMatch[] = []
  for (let from = 0; from < message.length; from++) {
    if (message[from] !== '{' && message[from] !== '[') continue
    let literal = readLiteral(message, from)
    if (literal === null && whole !== null) {
      let length = 0
      while (length < quoted.length && message[from + length] === quoted[length]) length++
      // If the body was cut just before a comma, the message's own comma has matched as well.
      const end = message.lastIndexOf(', expected ', from + length)
      const to = end > from ? end : from + length + /^\.{0,3}/.exec(message.slice(from + length))![0].length
      if (length >= QUOTED) literal = { value: whole.value, to }
    }
    if (literal === null) continue
    found.push({ ...literal, from })
    from = literal.to - 1
  }
  return found
}

function compare(message: string, expected: LiteralMatch, actual: LiteralMatch): Comparison | null {
  // "expected {...} in it" allows further keys.
  const wanted =
    message.startsWith(' in it', expected.to) && expected.value instanceof Map && actual.value instanceof Map
      ? new Map([...actual.value, ...expected.value])
      : expected.value
  if (isEqual(wanted, actual.value)) return null
  const [first, second] = expected.from < actual.from ? [expected, actual] : [actual, expected]
  const short = ({ value }: LiteralMatch) => (value instanceof Map ? '{\u2026}' : '[\u2026]')
  return {
    message: [
      message.slice(0, first.from),
      short(first),
      message.slice(first.to, second.from),
      short(second),
      message.slice(second.to),
    ].join(''),
    expected: wanted,
    actual: actual.value,
  }
}
