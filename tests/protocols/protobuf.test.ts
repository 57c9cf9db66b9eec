import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { concat } from '../../src/lib/bytes.ts'
import { readProtoFields, readRepeatedInt64, writeField } from '../../src/protocols/protobuf/fields.ts'
import { Malformed, Writer } from '../../src/protocols/protobuf/wire.ts'

it('reads back the fields that were written, with their offsets', async () => {
  const field = fc.tuple(fc.integer({ min: 1, max: 2 ** 29 - 1 }), fc.uint8Array({ maxLength: 300, size: 'max' }))
  await fc.assert(
    fc.property(fc.array(field), (fields) => {
      const parts = fields.map(([number, value]) => writeField(number, value))
      const message = concat(parts)
      const read = [...readProtoFields(message)]
      expect(read.map(({ number, value }) => [number, value])).toEqual(fields)
      expect(read.map(({ start, end }) => message.subarray(start, end))).toEqual(parts)
    }),
    { seed: 1 },
  )
})

it('reads packed numbers of 64 bits', async () => {
  await fc.assert(
    fc.property(fc.array(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n })), (numbers) => {
      const writer = new Writer()
      for (const number of numbers) writer.varint(number)
      expect(readRepeatedInt64(writer.bytes)).toEqual(numbers)
    }),
    { seed: 1 },
  )
})

it.each([
  ['a truncated varint', [8, 0x80]],
  ['a varint of eleven bytes', [8, ...Array<number>(10).fill(0x80), 1]],
  ['a length beyond the end', [10, 5, 1]],
  ['an unknown wire type', [15, 0]],
])('refuses %s', (_name, bytes) => {
  expect(() => [...readProtoFields(Uint8Array.from(bytes))]).toThrow(Malformed)
})
