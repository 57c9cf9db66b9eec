import type { HttpRequest } from '../../contract/commands.ts'
import { durationMs, IS_TOO_LONG, MAX_MS } from '../../lab/duration.ts'
import type { Ns } from '../../lib/time.ts'

const REQUEST = /^(?<method>[A-Za-z]+)\s+(?<url>\S+)(?:\s+(?<rest>.*))?$/s
const FORM = 'METHOD URL [BODY] [@MOMENT], for example "GET http://orders:8001/orders @2s"'
/** As with curl: -H "Authorization: Bearer abc" */
const HEADER = /^-H\s+(?:"([^"]*)"|'([^']*)')\s*/

/** Parses "Authorization: Bearer abc". */
export function parseHeader(text: string, what: string): [string, string] {
  const [, name, value] = /^\s*([\w!#$%&'*+.^`|~-]+):([^\r\n]*)$/.exec(text) ?? []
  if (name === undefined) throw new Error(`${what}: expected NAME: VALUE, for example "Authorization: Bearer abc"`)
  return [name, value!.trim()]
}

export interface WrittenRequest {
  request: Pick<HttpRequest, 'method' | 'url' | 'headers' | 'body'>
  at: number | null
}

/**
 * Parses "POST http://orders:8001/orders {...} @2s": a request, and its time (ns) if it has one.
 * Headers stand between the address and the body.
 */
export function parseRequest(text: string, what: string): WrittenRequest {
  const match = REQUEST.exec(text.trim())?.groups
  if (!match?.['url']?.includes('://')) throw new Error(`${what}: expected ${FORM}`)
  let rest = match['rest'] ?? ''
  const headers: [string, string][] = []
  for (let header = HEADER.exec(rest); header !== null; header = HEADER.exec(rest)) {
    headers.push(parseHeader(header[1] ?? header[2]!, what))
    rest = rest.slice(header[0].length)
  }
  if (/^-H\s/.test(rest)) throw new Error(`${what}: put the header in quotes: -H "Authorization: Bearer abc"`)
  const { body, at } = splitMoment(rest)
  const moment = /^@\S*$|\s(@\d[\w.]*)$/.exec(body)
  if (moment) throw new Error(`${what}: "${moment[1] ?? moment[0]}" is not a valid time; write @2s, @500ms or @1h30m`)
  if (/^\s*[[{]/.test(body) && !headers.some(([name]) => name.toLowerCase() === 'content-type'))
    headers.push(['content-type', 'application/json'])
  return {
    request: { method: match['method']!.toUpperCase(), url: match['url'], headers, body },
    at: at === null ? null : parseMoment(at, what),
  }
}

/** Splits off the time after the last @, if it is one. A body may contain other @. */
function splitMoment(rest: string): { body: string; at: string | null } {
  const sign = rest.lastIndexOf('@')
  const at = rest.slice(sign + 1)
  // A number followed by letters was meant as a time, even if the unit does not exist. A bare 0 was not.
  const isMoment = sign >= 0 && at.trim() !== '0' && (durationMs(at) !== null || /^[\d.]+[a-z]+$/.test(at))
  return isMoment ? { body: rest.slice(0, sign).trimEnd(), at } : { body: rest, at: null }
}

export function parseMoment(text: string, what: string): Ns {
  const ms = durationMs(text)
  if (ms === null) throw new Error(`${what}: "${text}" is not a valid time; write 2s or 500ms`)
  if (ms > MAX_MS) throw new Error(`${what}: "${text}" ${IS_TOO_LONG}`)
  return Math.round(ms * 1e6)
}
