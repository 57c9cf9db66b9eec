import { MAX_STREAM_ID, packStreamId } from '../data/stream.ts'
import { UNSIGNED_MAX } from '../wire/numbers.ts'
import { fail } from '../wire/reply.ts'

const INVALID = 'ERR Invalid stream ID specified as stream command argument'

const unsigned = (text: string): bigint | null => {
  if (!/^\d{1,20}$/.test(text)) return null
  const value = BigInt(text)
  return value > UNSIGNED_MAX ? null : value
}

/** Parses `5-1`, or `5` with `missing` as the sequence; null if the text is not an id. */
function parse(text: string, missing: bigint): bigint | null {
  const dash = text.indexOf('-')
  const ms = unsigned(dash < 0 ? text : text.slice(0, dash))
  const seq = dash < 0 ? missing : unsigned(text.slice(dash + 1))
  return ms === null || seq === null ? null : packStreamId(ms, seq)
}

export const parseStrictId = (text: string, missing = 0n): bigint => parse(text, missing) ?? fail(INVALID)

/** Like `parse`, but `-` and `+` are the lowest and the highest id. */
function anyId(text: string, missing: bigint): bigint {
  if (text === '-') return 0n
  return text === '+' ? MAX_STREAM_ID : parseStrictId(text, missing)
}

/** Parses the start of a range. A `(` before the id excludes it. */
export function rangeStart(text: string): bigint {
  if (!text.startsWith('(')) return anyId(text, 0n)
  const id = parseStrictId(text.slice(1), 0n)
  return id === MAX_STREAM_ID ? fail('ERR invalid start ID for the interval') : id + 1n
}

export function rangeEnd(text: string): bigint {
  if (!text.startsWith('(')) return anyId(text, UNSIGNED_MAX)
  const id = parseStrictId(text.slice(1), UNSIGNED_MAX)
  return id === 0n ? fail('ERR invalid end ID for the interval') : id - 1n
}

/** The id that XADD requests: `*`, `5-*`, or a complete one. */
export type RequestedId = { ms: bigint | null; seq: bigint | null }

export function parseRequestedId(text: string): RequestedId {
  if (text === '*') return { ms: null, seq: null }
  if (text.endsWith('-*')) {
    const ms = unsigned(text.slice(0, -2)) ?? fail(INVALID)
    return { ms, seq: null }
  }
  const id = parseStrictId(text, 0n)
  return { ms: id >> 64n, seq: id & UNSIGNED_MAX }
}
