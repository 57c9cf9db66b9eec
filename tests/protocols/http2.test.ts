import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat } from '../../src/lib/bytes.ts'
import { describeMessages, withPrefix } from '../../src/protocols/grpc/messages.ts'
import { DATA, frameReader, headersFrame, readFrames, writeFrames } from '../../src/protocols/http2/frames.ts'
import { decodeHeaders, encodeHeaders, headerTable } from '../../src/protocols/http2/hpack.ts'

const SETTINGS = { seed: 7, numRuns: 100 }
const hex = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text, 'hex'))
const text = fc.oneof(
  fc.uint8Array({ maxLength: 300, size: 'max' }).map((bytes) => String.fromCharCode(...bytes)),
  fc.constant('x'.repeat(20_000)),
)
const headers = fc.array(fc.tuple(text, text), { maxLength: 3 })

describe('HPACK', () => {
  it('reads Huffman codes and the dynamic table, as in the examples of RFC 7541, C.4', () => {
    const table = headerTable()
    const blocks = [
      '828684418cf1e3c2e5f23a6ba0ab90f4ff',
      '828684be5886a8eb10649cbf',
      '828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf',
    ]
    expect(blocks.map((block) => decodeHeaders(table, hex(block))?.slice(3).join(' '))).toEqual([
      ':authority,www.example.com',
      ':authority,www.example.com cache-control,no-cache',
      ':authority,www.example.com custom-key,custom-value',
    ])
    expect(table.size).toBe(164)
  })

  it('reads what it writes', async () => {
    await fc.assert(
      fc.property(headers, (list) => {
        expect(decodeHeaders(headerTable(), encodeHeaders(list))).toEqual(list)
      }),
      SETTINGS,
    )
  })

  it('keeps its table within its capacity, whatever the bytes', async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array()), (blocks) => {
        const table = headerTable()
        for (const block of blocks) decodeHeaders(table, block)
        expect(table.size).toBeLessThanOrEqual(table.capacity)
      }),
      SETTINGS,
    )
  })
})

describe('frames', () => {
  it('are the same however their bytes are cut', async () => {
    const stream = fc.integer({ min: 1, max: 2 ** 31 - 1 })
    const frame = fc.oneof(
      fc.tuple(stream, headers, fc.nat(1)).map(([id, list, flags]) => headersFrame(id, list, flags)),
      fc.tuple(stream, fc.uint8Array()).map(([id, payload]) => ({ type: DATA, flags: 0, stream: id, payload })),
    )
    await fc.assert(
      fc.property(fc.array(frame, { maxLength: 4 }), fc.integer({ min: 1, max: 40 }), (frames, size) => {
        const bytes = concat([hex('010203'), writeFrames(frames)])
        const reader = frameReader(3)
        const read = []
        for (let at = 0; at < bytes.length; at += size) read.push(...readFrames(reader, bytes.subarray(at, at + size)))
        const comparable = (list: typeof frames) =>
          list.map((one) => [one.type, one.flags, one.stream, Buffer.from(one.payload).toString('hex')])
        expect(comparable(read)).toEqual(comparable(frames))
      }),
      { ...SETTINGS, numRuns: 30 },
    )
  })
})

describe('the messages of a gRPC call', () => {
  it('are shown by the numbers of their fields', () => {
    const order = withPrefix(hex('0a0374656110021900000000000004402203' + '08ff01'))
    expect(describeMessages(concat([order, withPrefix(hex('')), hex('0100000009')]))).toBe(
      '{1: "tea", 2: 2, 3: 2.5, 4: {1: 255}}\n{}\n(9 bytes, compressed)',
    )
  })

  it('take one line each, whatever their bytes', async () => {
    await fc.assert(
      fc.property(
        fc.array(
          fc.uint8Array().filter((bytes) => !bytes.includes(10)),
          { minLength: 1 },
        ),
        (messages) => {
          expect(describeMessages(concat(messages.map(withPrefix))).split('\n')).toHaveLength(messages.length)
        },
      ),
      SETTINGS,
    )
  })
})
