import { STATEMENT_LENGTH } from '../../contract/database-events.ts'
import type { Question, StatementReader } from './reader.ts'

/** Clients keep 100 prepared statements by default. */
const PREPARED = 256
const CANCEL_REQUEST = 80877102
/** ReadyForQuery, without its last byte. */
const READY = [0x5a, 0, 0, 0, 5]

const decoder = new TextDecoder()

/** postgresql.org/docs/current/protocol-message-formats.html. The server itself logs rows and errors. */
export const postgres: StatementReader = {
  question,
  reply: (bytes) => ({ isLast: READY.every((byte, i) => bytes[bytes.length - 6 + i] === byte) }),
}

function question(bytes: Uint8Array, prepared: Map<string, string>): Question {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  // The first packets have no type, and begin with their length.
  if (bytes[0] === 0) return { kind: bytes.length >= 8 && view.getInt32(4) === CANCEL_REQUEST ? 'notice' : 'setup' }
  const run: string[] = []
  let parsed = ''
  let hasEnd = true
  for (let at = 0; at + 5 <= bytes.length; at += 1 + Math.max(4, view.getUint32(at + 1))) {
    const type = String.fromCharCode(bytes[at]!)
    if (type === 'p') return { kind: 'setup' }
    if (type === 'X' && at === 0) return { kind: 'notice' }
    // A Flush asks for the response so far, without ReadyForQuery.
    hasEnd = type !== 'H'
    if (!'QPB'.includes(type)) continue
    const [first, second] = textsAt(bytes, at + 5)
    if (type === 'P') remember(prepared, first, (parsed = second))
    else {
      const text = type === 'Q' ? first : (prepared.get(second) ?? '')
      if (text !== run.at(-1)) run.push(text)
    }
  }
  return { kind: 'statement', hasEnd, text: run.length === 0 && parsed !== '' ? `PREPARE ${parsed}` : run.join('; ') }
}

/** The two texts with which a message begins. Each ends with a zero. */
function textsAt(bytes: Uint8Array, at: number): [string, string] {
  const text = (from: number): [string, number] => {
    const zero = bytes.indexOf(0, from)
    const end = zero < 0 ? bytes.length : zero
    return [decoder.decode(bytes.subarray(from, Math.min(end, from + 4 * STATEMENT_LENGTH))), end + 1]
  }
  const [first, next] = text(at)
  return [first, text(next)[0]]
}

function remember(prepared: Map<string, string>, name: string, text: string): void {
  prepared.delete(name)
  prepared.set(name, text)
  if (prepared.size > PREPARED) prepared.delete(prepared.keys().next().value!)
}
