import { concatOrReuse } from '../../lib/bytes.ts'
import {
  MAX_LOGGED_ROWS,
  MAX_LOGGED_VALUE_LENGTH,
  type QueryAnswer,
  type QueryResult,
} from '../../contract/database-queries.ts'

/**
 * The part of PostgreSQL's protocol that a client with simple queries needs
 * (postgresql.org/docs/current/protocol-message-formats.html).
 */
const PROTOCOL = 3 << 16
const CANCEL = 80877102
const HEAD = 5

const encoder = new TextEncoder()
const decoder = new TextDecoder()

function message(kind: string, ...parts: (string | number)[]): Uint8Array {
  const body = concatOrReuse(parts.map((part) => (typeof part === 'string' ? encoder.encode(`${part}\0`) : int(part))))
  return concatOrReuse([encoder.encode(kind), int(body.length + 4), body])
}

function int(value: number): Uint8Array {
  const bytes = new Uint8Array(4)
  new DataView(bytes.buffer).setInt32(0, value)
  return bytes
}

export const startup = (settings: Record<string, string>): Uint8Array =>
  message('', PROTOCOL, ...Object.entries(settings).flat(), '')
export const simpleQuery = (sql: string): Uint8Array => message('Q', sql.replaceAll('\0', ''))
export const cancelRequest = ({ pid, key }: BackendKey): Uint8Array => message('', CANCEL, pid, key)

/** What the server wants to hear to give up a query. */
export interface BackendKey {
  pid: number
  key: number
}

export interface Message {
  kind: string
  body: Uint8Array
}

/** Bytes that have arrived. A message is put together once it is complete, however many pieces it came in. */
export interface ReceiveBuffer {
  parts: Uint8Array[]
  size: number
  needed: number
}
export const newReceiveBuffer = (): ReceiveBuffer => ({ parts: [], size: 0, needed: HEAD })

export function* readSqlMessages(received: ReceiveBuffer, bytes: Uint8Array): Generator<Message> {
  received.parts.push(bytes)
  received.size += bytes.length
  while (received.size >= received.needed) {
    const all = concatOrReuse(received.parts)
    const length = new DataView(all.buffer, all.byteOffset).getInt32(1) + 1
    if (all.length >= length) yield { kind: String.fromCharCode(all[0]!), body: all.subarray(HEAD, length) }
    const rest = all.length >= length ? all.slice(length) : all
    received.parts = rest.length > 0 ? [rest] : []
    received.size = rest.length
    received.needed = rest === all ? length : HEAD
  }
}

export const parseBackendKey = (body: Uint8Array): BackendKey => {
  const view = new DataView(body.buffer, body.byteOffset)
  return { pid: view.getInt32(0), key: view.getInt32(4) }
}

/** An answer that is arriving. `open`: the statement whose rows come now. */
export interface PartialAnswer extends QueryAnswer {
  open: QueryResult | null
}
export const newAnswer = (query: string): PartialAnswer => ({
  query,
  results: [],
  notices: [],
  error: null,
  transaction: 'none',
  open: null,
})

/** The learner's session at a database (sql-session.ts). */
export interface SqlSession {
  id: number
  /** The server, and the connection to it. */
  p: number
  conn: number
  database: string
  received: ReceiveBuffer
  key: BackendKey | null
  /**
   * The queries that were sent, oldest first. The first one's answer is arriving; before the server is ready it has not
   * left.
   */
  asked: { query: string; sql: string }[]
  answer: PartialAnswer | null
  ready: boolean
  /** The session exists only to cancel a query of another one. */
  cancels: BackendKey | null
}

/** Adds a message to an answer. Returns true for the last one. */
export function addToAnswer(answer: PartialAnswer, { kind, body }: Message): boolean {
  switch (kind) {
    case 'T':
      answer.open = { columns: columnsIn(body), rows: [], count: 0, tag: '' }
      break
    case 'D':
      if (answer.open === null) break
      answer.open.count++
      if (answer.open.rows.length < MAX_LOGGED_ROWS) answer.open.rows.push(rowIn(body))
      break
    case 'C':
      answer.results.push({ ...(answer.open ?? { columns: [], rows: [], count: 0 }), tag: textsIn(body)[0] ?? '' })
      answer.open = null
      break
    case 'E': {
      const { C: code = '', M: text = '', D: detail, H: hint, P: position } = fieldsIn(body)
      answer.error = {
        code,
        message: text,
        ...(detail && { detail }),
        ...(hint && { hint }),
        ...(position && { position: Number(position) }),
      }
      answer.open = null
      break
    }
    case 'N': {
      const { S: severity = 'NOTICE', M: text = '' } = fieldsIn(body)
      answer.notices.push(`${severity}: ${text}`)
      break
    }
    case 'Z':
      answer.transaction = body[0] === 0x54 ? 'open' : body[0] === 0x45 ? 'failed' : 'none'
      return true
  }
  return false
}

const textsIn = (body: Uint8Array): string[] => decoder.decode(body).split('\0')
const fieldsIn = (body: Uint8Array): Partial<Record<string, string>> =>
  Object.fromEntries(
    textsIn(body)
      .filter((text) => text !== '')
      .map((text) => [text[0], text.slice(1)]),
  )

function columnsIn(body: Uint8Array): string[] {
  const columns: string[] = []
  for (let at = 2; at < body.length;) {
    const end = body.indexOf(0, at)
    columns.push(decoder.decode(body.subarray(at, end)))
    at = end + 19
  }
  return columns
}

function rowIn(body: Uint8Array): (string | null)[] {
  const view = new DataView(body.buffer, body.byteOffset)
  const row: (string | null)[] = []
  for (let at = 2; at < body.length;) {
    const size = view.getInt32(at)
    at += 4
    row.push(size < 0 ? null : shortened(body.subarray(at, at + size)))
    at += Math.max(size, 0)
  }
  return row
}

/** Decodes no more than it keeps: a character has four bytes at most. */
function shortened(bytes: Uint8Array): string {
  const text = decoder.decode(bytes.subarray(0, (MAX_LOGGED_VALUE_LENGTH + 1) * 4))
  return text.length > MAX_LOGGED_VALUE_LENGTH ? `${text.slice(0, MAX_LOGGED_VALUE_LENGTH)}\u2026` : text
}
