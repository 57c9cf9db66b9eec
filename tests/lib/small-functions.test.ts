import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { sameBytes, toHex } from '../../src/lib/bytes.ts'
import { getErrorMessage } from '../../src/lib/error-message.ts'
import { escapeBidi } from '../../src/lib/escape-bidi.ts'
import { isRecord } from '../../src/lib/is-record.ts'
import { percentDecode } from '../../src/lib/percent-decode.ts'
import { plural } from '../../src/lib/plural.ts'

it('toHex and sameBytes agree with Node’s Buffer', async () => {
  const few = fc.uint8Array({ maxLength: 2, max: 1 })
  await fc.assert(
    fc.property(fc.uint8Array(), few, few, (bytes, a, b) => {
      expect(toHex(bytes)).toBe(Buffer.from(bytes).toString('hex'))
      expect(sameBytes(a, b)).toBe(Buffer.from(a).equals(b))
    }),
    { seed: 1 },
  )
})

it('isRecord accepts objects, but neither null nor arrays', () => {
  expect([{}, { a: 1 }, null, [], 'text', 1, undefined].filter(isRecord)).toEqual([{}, { a: 1 }])
})

it('messageOf describes whatever was thrown', () => {
  expect([new TypeError('no'), 'text', undefined].map(getErrorMessage)).toEqual(['no', 'text', 'undefined'])
})

it('plural uses the singular for exactly one', () => {
  expect([0, 1, 5].map((count) => plural(count, 'check'))).toEqual(['0 checks', '1 check', '5 checks'])
})

it('percentDecode leaves text with a malformed escape as it is', () => {
  expect(['caf%C3%A9+x', '100%', 'a%20%C3'].map(percentDecode)).toEqual(['café+x', '100%', 'a%20%C3'])
})

it('escapeBidi shows direction controls, and leaves right-to-left letters alone', () => {
  expect(escapeBidi('a\u202eb\u2066\u05d0')).toBe('a\\u202eb\\u2066\u05d0')
})
