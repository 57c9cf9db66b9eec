import { concat } from '../../lib/bytes.ts'

const SSL_REQUEST = 80877103,
  GSS_REQUEST = 80877104
const MAX_STARTUP = 10_000

export interface FramesState {
  rest: Uint8Array<ArrayBuffer>
  hasStarted: boolean
}

/** Collects a client's bytes until a message is whole. */
export class Frames {
  #rest = new Uint8Array(0)
  /** What has come after `#rest`, and how much its message still lacks. A long one is joined only when it is whole. */
  #parts: Uint8Array[] = []
  #missing = 0
  /** The first packets have no type: requests for encryption, then the startup packet. */
  #hasStarted: boolean

  /** `hasStarted`: all messages have a type, as those of a server have. */
  constructor(hasStarted = false) {
    this.#hasStarted = hasStarted
  }

  get state(): FramesState {
    return { rest: concat([this.#rest, ...this.#parts]), hasStarted: this.#hasStarted }
  }

  static from({ rest, hasStarted }: FramesState): Frames {
    const frames = new Frames(hasStarted)
    frames.#rest = rest
    return frames
  }

  take(bytes: Uint8Array): Uint8Array[] {
    if (bytes.length < this.#missing) {
      this.#parts.push(bytes.slice())
      this.#missing -= bytes.length
      return []
    }
    const found: Uint8Array[] = []
    let rest = this.#rest.length > 0 ? concat([this.#rest, ...this.#parts.splice(0), bytes]) : bytes
    this.#missing = 0
    for (;;) {
      const head = this.#hasStarted ? 1 : 0
      if (rest.length < head + 4) break
      const view = new DataView(rest.buffer, rest.byteOffset),
        length = view.getInt32(head)
      // Not a message: the server says what is wrong with it.
      const size = length < 4 || (!this.#hasStarted && length > MAX_STARTUP) ? rest.length : head + length
      if (rest.length < size) {
        this.#missing = size - rest.length
        break
      }
      if (!this.#hasStarted) this.#hasStarted = size < 8 || ![SSL_REQUEST, GSS_REQUEST].includes(view.getInt32(4))
      found.push(rest.subarray(0, size))
      rest = rest.subarray(size)
    }
    this.#rest = rest.slice()
    return found
  }
}

function messageOf(type: string, text: string): Uint8Array {
  const body = new TextEncoder().encode(text),
    message = new Uint8Array(body.length + 5)
  message[0] = type.charCodeAt(0)
  new DataView(message.buffer).setInt32(1, body.length + 4)
  message.set(body, 5)
  return message
}

/** A message of the simple query protocol. */
export const queryMessage = (text: string): Uint8Array => messageOf('Q', `${text}\0`)

/** The rows for a COPY FROM STDIN, and their end. */
export const copyMessages = (rows: string): Uint8Array => concat([messageOf('d', rows), messageOf('c', '')])

/** The fields of an error or a notice, by their letters: S severity, C SQLSTATE, M message. */
export function parseErrorFields(body: Uint8Array): Record<string, string> {
  return Object.fromEntries(
    new TextDecoder()
      .decode(body)
      .split('\0')
      .filter((field) => field !== '')
      .map((field) => [field[0]!, field.slice(1)]),
  )
}

/** The messages in a server's output, by type. */
function* messagesIn(output: Uint8Array[]): Generator<[type: string, body: Uint8Array]> {
  const frames = new Frames(true)
  for (const part of output)
    for (const message of frames.take(part)) yield [String.fromCharCode(message[0]!), message.subarray(5)]
}

/** The first error in a server's output; null if there is none. */
export function findFirstError(output: Uint8Array[]): string | null {
  for (const [type, body] of messagesIn(output)) if (type === 'E') return parseErrorFields(body)['M'] ?? ''
  return null
}

/** Whether a server's output ends with its request for the rows of a COPY. */
export const asksForRows = (output: Uint8Array[]): boolean => [...messagesIn(output)].at(-1)?.[0] === 'G'

/** The rows in a server's output. NULL is ''. */
export function parseDataRows(output: Uint8Array[]): string[][] {
  const rows: string[][] = []
  for (const [type, body] of messagesIn(output)) {
    if (type !== 'D') continue
    const view = new DataView(body.buffer, body.byteOffset)
    let end = 2
    rows.push(
      Array.from({ length: view.getInt16(0) }, () => {
        const start = end + 4
        end = start + Math.max(view.getInt32(end), 0)
        return new TextDecoder().decode(body.subarray(start, end))
      }),
    )
  }
  return rows
}

/** The packet with which a client signs in. */
export function startupMessage(settings: Record<string, string>): Uint8Array {
  const body = new TextEncoder().encode(`${Object.entries(settings).flat().join('\0')}\0\0`),
    message = new Uint8Array(body.length + 8)
  const view = new DataView(message.buffer)
  view.setInt32(0, message.length)
  view.setInt32(4, 3 << 16)
  message.set(body, 8)
  return message
}

export const firstColumn = (rows: string[][]): string[] => rows.map(([first = '']) => first)
