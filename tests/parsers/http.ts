import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { advance, bodyText, finish, httpDecoder, type HttpDecoder } from '../../src/protocols/http/decoder.ts'
import { inTime, type Effort } from './kit.ts'

/** Tests the HTTP decoder with valid and invalid messages, split anywhere. */
interface Message {
  first: string
  headers: [string, string][]
  body: string
}

const text = (words: string): Uint8Array => new TextEncoder().encode(words)
const name = fc.string({ minLength: 1, maxLength: 8, unit: fc.constantFrom(...'abcXYZ-_1') }).map((word) => `x${word}`)
const value = fc.string({ maxLength: 12, unit: fc.constantFrom(...'ab1é:;, "') }).map((word) => word.trim())
const message: fc.Arbitrary<Message> = fc.record({
  first: fc.constantFrom('GET /', 'POST /orders?a=1', 'DELETE /orders/%20', 'PATCH /é'),
  headers: fc.array(fc.tuple(name, value), { maxLength: 4 }),
  body: fc.string({ maxLength: 40, unit: 'grapheme' }),
})

/** Returns the message as a program would send it: with a length, or in chunks of `size` bytes. */
function written({ first, headers, body }: Message, size: number): string {
  const bytes = text(body)
  const lines = headers.map(([one, other]) => `${one}: ${other}\r\n`).join('')
  if (size === 0) return `${first} HTTP/1.1\r\n${lines}content-length: ${bytes.length}\r\n\r\n${body}`
  const latin = new TextDecoder('latin1')
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) =>
    bytes.subarray(i * size, (i + 1) * size),
  ).map((chunk) => `${chunk.length.toString(16)}\r\n${latin.decode(chunk)}\r\n`)
  return `${first} HTTP/1.1\r\n${lines}transfer-encoding: chunked\r\n\r\n${chunks.join('')}0\r\n\r\n`
}

/** Returns each complete message, or 'off' once the decoder stops treating the bytes as HTTP. */
function read(decoder: HttpDecoder, pieces: Iterable<Uint8Array>): (Message | 'off')[] {
  const seen: (Message | 'off')[] = []
  for (const piece of pieces) {
    for (let at = 0; ;) {
      const met = advance(decoder, piece, at, 0)
      at = decoder.offset
      if (met === null) break
      if (met === 'off') seen.push('off')
      if (met === 'end')
        seen.push({
          first: `${decoder.head!.method} ${decoder.head!.path}`,
          headers: decoder.head!.headers.slice(0, -1),
          body: bodyText(decoder).text,
        })
    }
  }
  finish(decoder)
  return seen
}

function* cut(bytes: Uint8Array, size: number): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
}

const PIECES = [
  'GET / HTTP/1.1\r\n',
  'HTTP/1.1 200 OK\r\n',
  'HTTP/1.1 100 Continue\r\n\r\n',
  'transfer-encoding: chunked\r\n\r\n',
  'content-length: 3\r\n\r\n',
  'content-length: 99999999999999\r\n\r\n',
  '\r\n',
  '\n',
  '\r',
  '1\r\na\r\n',
  '0\r\n\r\n',
  'f',
  'a: b\r\n',
  ':',
  ' ',
  'abc',
]

export function describeHttp({ cases, seeds, length }: Effort): void {
  describe('HTTP', () => {
    it.each(seeds)('[N2] reads what was written, however it is cut (seed %i)', async (seed) => {
      await fc.assert(
        fc.property(
          fc.array(message, { minLength: 1, maxLength: 4 }),
          fc.integer({ min: 1, max: 200 }),
          (messages, size) => {
            const whole = text(messages.map((one) => written(one, 0)).join(''))
            expect(read(httpDecoder('request'), cut(whole, size))).toEqual(messages)
          },
        ),
        { numRuns: 3 * cases, seed },
      )
    })

    it.each(seeds)('[N2] reads chunks of any size (seed %i)', async (seed) => {
      await fc.assert(
        fc.property(message, fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: 50 }), (one, chunk, size) => {
          const plain = { ...one, first: 'PUT /', headers: [], body: one.body.replaceAll(/[^ -~]/g, '?') }
          expect(read(httpDecoder('request'), cut(text(written(plain, chunk)), size))).toEqual([plain])
        }),
        { numRuns: 3 * cases, seed },
      )
    })

    it.each(['request', 'response'] as const)(
      '[N2] never fails, and is as quick as its input is long: %ss',
      { timeout: 600_000 },
      async (role) => {
        for (const seed of seeds) {
          await fc.assert(
            fc.property(
              fc.array(fc.constantFrom(...PIECES), { maxLength: 12 }),
              fc.integer({ min: 1, max: 60 }),
              (parts, size) => {
                read(httpDecoder(role), cut(text(parts.join('')), size))
              },
            ),
            { numRuns: 3 * cases, seed },
          )
          await fc.assert(
            fc.property(
              fc.array(fc.constantFrom(...PIECES), { maxLength: 3 }),
              fc.array(fc.constantFrom(...PIECES), { minLength: 1, maxLength: 3 }),
              fc.constantFrom(50, 1460, Infinity),
              (before, unit, size) => {
                const all = text(before.join('') + unit.join('').repeat((30 * length) / unit.join('').length))
                inTime(() => read(httpDecoder(role), cut(all, size)))
              },
            ),
            { numRuns: cases, seed, endOnFailure: true },
          )
        }
      },
    )
  })
}
