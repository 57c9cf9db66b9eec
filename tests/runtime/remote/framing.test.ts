import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { FrameDecoder, frameEncoder } from '../../../src/runtime/remote/framing.ts'

/** The longest that a host accepts. */
const TOKEN = '0123456789abcdef'.repeat(4)
const SEEDED = { seed: 1, numRuns: 200 }

const text = fc.oneof(
  fc.tuple(fc.string({ unit: 'binary' }), fc.nat(100)).map(([part, times]) => part.repeat(times)),
  // 675 bytes fill a frame exactly.
  fc.constantFrom('', '\ufeff', '\r\n\x03\x04\x1b[0K', 'x'.repeat(675), 'x'.repeat(676)),
)
const messages = fc.array(text, { minLength: 1, maxLength: 5 })
const chunkSizes = fc.array(fc.oneof(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 1, max: 5000 })), {
  minLength: 1,
})

const framesOf = (sent: string[], token = TOKEN, sender: 'host' | 'page' = 'host'): string[] =>
  sent
    .map(frameEncoder(token, sender))
    .join('')
    .split(/(?<=\n)/)

function decode(stream: string, sizes = [stream.length]) {
  const found = { messages: [] as string[], printed: '', damage: [] as string[] }
  const decoder = new FrameDecoder(TOKEN, 'host', {
    message: (message) => found.messages.push(message),
    printed: (more) => (found.printed += more),
    damaged: (reason) => found.damage.push(reason),
  })
  for (let at = 0, i = 0; at < stream.length; i++) decoder.push(stream.slice(at, (at += sizes[i % sizes.length]!)))
  decoder.end()
  return found
}

it('[W13] frames are short lines of printable ASCII', async () => {
  await fc.assert(
    fc.property(messages, (sent) => framesOf(sent).every((frame) => /^[!-~]{1,1000}\n$/.test(frame))),
    SEEDED,
  )
})

it('[W13] messages survive any chunks, CRLF, the echo, other output and frames with another token', async () => {
  const forged = text.map((message) => framesOf([message], 'f'.repeat(64)).join(''))
  const others = fc.array(fc.oneof(text, forged), { minLength: 1 })
  const echo = framesOf(['from the page'], TOKEN, 'page').join('')
  await fc.assert(
    fc.property(messages, others, chunkSizes, fc.constantFrom('\n', '\r\n'), (sent, other, sizes, newline) => {
      const frames = framesOf(sent)
      const printed = frames.map((_, i) => other[i % other.length]!)
      const stream = frames.map((frame, i) => frame + echo + printed[i]).join('')
      expect(decode(stream.replaceAll('\n', newline), sizes)).toEqual({
        messages: sent,
        printed: printed.join('').replaceAll('\n', newline),
        damage: [],
      })
    }),
    SEEDED,
  )
})

it('[W13] a frame that is lost, repeated, cut or interrupted is reported, and no wrong message arrives', async () => {
  const damages = fc.constantFrom<((frame: string, at: number) => string)[]>(
    () => '',
    (frame) => frame + frame,
    (frame, at) => `${frame.slice(0, at)}\n`,
    (frame, at) => `${frame.slice(0, at)}warn${frame.slice(at)}`,
  )
  await fc.assert(
    fc.property(messages, damages, fc.nat(), fc.nat(), chunkSizes, (sent, damage, which, where, sizes) => {
      const frames = framesOf([...sent, 'the next message'])
      const i = which % (frames.length - 1)
      frames[i] = damage(frames[i]!, 1 + (where % (frames[i]!.length - 2)))
      const found = decode(frames.join(''), sizes)
      expect(found.damage).toEqual([expect.stringMatching(/^frame \d+ is (damaged|missing)$/)])
      expect(found.messages).toEqual(sent.slice(0, found.messages.length))
    }),
    SEEDED,
  )
})
