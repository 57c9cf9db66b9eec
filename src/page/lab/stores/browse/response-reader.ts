import { concat } from '../../../../lib/bytes.ts'
import { advance, decodeText, finish, httpDecoder, takeBody } from '../../../../protocols/http/decoder.ts'
import type { HttpDecoder } from '../../../../protocols/http/decoder.ts'

export interface ResponseHead {
  status: number
  statusText: string
  headers: [string, string][]
}

/** Receives a response piece by piece. */
export interface Receiver {
  head(head: ResponseHead): void
  chunk(bytes: Uint8Array): void
  end(): void
  /** The connection closed before the response was complete. */
  failed(message: string): void
}

/** How many bytes an error message quotes from the start of a response. */
const QUOTED = 80

/**
 * Feeds a connection's bytes to the HTTP decoder, and passes one response to a receiver as it arrives. After a 101,
 * the bytes of the new protocol count as the body.
 */
export class ResponseReader {
  readonly #decoder: HttpDecoder = { ...httpDecoder('response', Infinity), charset: 'latin1' }
  readonly #receiver: Receiver
  readonly #method: string
  #phase: 'http' | 'upgraded' | 'done' = 'http'
  #start = new Uint8Array(0)

  constructor(method: string, receiver: Receiver) {
    this.#method = method
    this.#receiver = receiver
  }

  push(bytes: Uint8Array): void {
    if (this.#start.length < QUOTED) this.#start = concat([this.#start, bytes.subarray(0, QUOTED - this.#start.length)])
    let offset = 0
    while (this.#phase === 'http') {
      const boundary = advance(this.#decoder, bytes, offset, 0, this.#method)
      offset = this.#decoder.offset
      for (const piece of takeBody(this.#decoder)) this.#receiver.chunk(piece)
      if (boundary === null) return
      if (boundary === 'head') this.#head()
      else if (boundary === 'end') this.#end()
      else this.fail(this.#problem())
    }
    if (this.#phase === 'upgraded' && offset < bytes.length) this.#receiver.chunk(bytes.slice(offset))
  }

  eof(): void {
    if (this.#phase === 'done') return
    if (this.#phase === 'upgraded' || finish(this.#decoder) === 'end') this.#end()
    else if (this.#decoder.head === null) this.fail('the connection was closed before a response arrived')
    else this.fail('the connection was closed in the middle of the response')
  }

  fail(message: string): void {
    if (this.#phase === 'done') return
    this.#phase = 'done'
    this.#receiver.failed(message)
  }

  #head(): void {
    const { status, reason = '', headers } = this.#decoder.head!
    if (status === 101) this.#phase = 'upgraded'
    this.#receiver.head({ status, statusText: reason, headers })
  }

  #end(): void {
    this.#phase = 'done'
    this.#receiver.end()
  }

  #problem(): string {
    if (this.#decoder.head !== null) return 'the response has a malformed chunk'
    const [firstLine = ''] = decodeText(this.#start).split(/[\r\n]/)
    return /^HTTP\/1\.[01] \d{3}( |$)/.test(firstLine)
      ? 'the response has a malformed header, or more than 64 KiB of headers'
      : `the response is not HTTP/1.1: ${firstLine}`
  }
}
