import { fromBase64, isBase64, toBase64 } from '../../lib/base64.ts'
import { crc32 } from '../../lib/crc32.ts'

/**
 * [W13] Frames messages for a terminal, which is all that a process in a WebContainer has. A frame is one line:
 *
 *     TOKEN:SENDER:CRC:NUMBER:more|last:BASE64
 *
 * - It is ASCII, because `@webcontainer/api` decodes each chunk of output separately (`binaryListener` in its
 *   dist/index.js), which breaks a character that spans two chunks.
 * - It has no control characters, which a terminal changes (stackblitz/webcontainer-core#1341).
 * - The token sets it apart from other output, such as stderr (stackblitz/webcontainer-core#971), and the sender from
 *   the echo of the input.
 * - The number and the checksum reveal a frame that was lost or changed.
 */
type Sender = 'page' | 'host'

/** Unless it is raw, a terminal cuts a line of input at 4096 bytes on Linux, and at 1024 on macOS. */
const LINE_LENGTH = 1024
const PAYLOAD_LENGTH = 900
/** A valid token leaves room in the line for the payload. */
export const isFrameToken = (token: string): boolean => /^[\w-]{16,64}$/.test(token)

/** The host's first message. Until then the terminal may still echo, so the page sends nothing. */
export const READY = '{"type":"ready"}'

const FIELDS = /^([0-9a-f]+):((\d+):(more|last):([A-Za-z0-9+/=]*))\r*$/
const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
const checksum = (text: string): string => crc32(encoder.encode(text)).toString(16)

/** Returns a function that converts each of a sender's messages, in order, to the text to write. */
export function frameEncoder(token: string, sender: Sender): (message: string) => string {
  let number = 0
  return (message) => {
    const payload = toBase64(encoder.encode(message))
    let frames = ''
    for (let at = 0; at === 0 || at < payload.length; at += PAYLOAD_LENGTH) {
      const end = at + PAYLOAD_LENGTH
      const body = `${number++}:${end < payload.length ? 'more' : 'last'}:${payload.slice(at, end)}`
      frames += `${token}:${sender}:${checksum(body)}:${body}\n`
    }
    return frames
  }
}

interface FrameHandlers {
  message(text: string): void
  /** Receives whatever else has been printed. */
  printed(text: string): void
  /** Called once, with the reason. No message follows. */
  damaged(reason: string): void
}

/** Finds one sender's messages in a stream of text, however it is cut into chunks. */
export class FrameDecoder {
  readonly #token: string
  readonly #marker: string
  readonly #handlers: FrameHandlers
  #unfinishedLine = ''
  #payload = ''
  #expected = 0
  #isDamaged = false

  constructor(token: string, sender: Sender, handlers: FrameHandlers) {
    this.#token = token
    this.#marker = `${token}:${sender}:`
    this.#handlers = handlers
  }

  push(chunk: string): void {
    const lines = (this.#unfinishedLine + chunk).split('\n')
    const rest = lines.pop()!
    // Only the end of a longer line can belong to a frame.
    this.#unfinishedLine = rest.slice(-LINE_LENGTH)
    for (const line of lines) {
      this.#print(`${line}\n`)
      const at = line.indexOf(this.#marker)
      if (at >= 0 && !this.#isDamaged) this.#readFrame(line.slice(at + this.#marker.length))
    }
    this.#print(rest.slice(0, -LINE_LENGTH))
  }

  /** Passes on a last line that has no line break. */
  end(): void {
    this.#print(this.#unfinishedLine)
    this.#unfinishedLine = ''
  }

  #print(line: string): void {
    const [beforeFrame] = line.split(this.#token, 1)
    if (beforeFrame) this.#handlers.printed(beforeFrame)
  }

  #readFrame(fields: string): void {
    const [, crc, body = '', number, position, payload] = FIELDS.exec(fields) ?? []
    if (crc !== checksum(body)) return this.#fail('is damaged')
    if (Number(number) !== this.#expected) return this.#fail('is missing')
    this.#payload += payload
    if (position === 'last' && !isBase64(this.#payload)) return this.#fail('is not base64')
    this.#expected++
    if (position === 'more') return
    const message = decoder.decode(fromBase64(this.#payload))
    this.#payload = ''
    this.#handlers.message(message)
  }

  #fail(problem: string): void {
    this.#isDamaged = true
    this.#handlers.damaged(`frame ${this.#expected} ${problem}`)
  }
}
