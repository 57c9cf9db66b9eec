import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseDuration } from '../../src/lib/go-duration.ts'

// The expected values are those of Go 1.26's time.ParseDuration.
it.each([
  ['0', 0n],
  ['-0', 0n],
  ['1h30m', 5_400_000_000_000n],
  ['-1.5s', -1_500_000_000n],
  ['+.5ms', 500_000n],
  ['1.s', 1_000_000_000n],
  ['1us1\u00b5s1\u03bcs', 3000n],
  ['1.9ns', 1n],
  ['0.3333333333333333333333h', 1_200_000_000_000n],
  ['2562047h47m16.854775807s', 2n ** 63n - 1n],
  ['-2562047h47m16.854775808s', -(2n ** 63n)],
])('%j is %s ns', (text, ns) => {
  expect(parseDuration(text)).toBe(ns)
})

it.each(['', '-', '10', '00', '.s', 's', '1d', '1S', ' 1s', '1s ', '1s-1s', '1e3s', '1ss', '2562047h47m16.854775808s'])(
  '%j is not a duration',
  (text) => {
    expect(parseDuration(text)).toBeNull()
  },
)

it('adds up terms in any order', async () => {
  const units = Object.entries({ ns: 1, us: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 })
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(99_999), fc.constantFrom(...units)), { minLength: 1 }), (terms) => {
      const sum = terms.reduce((ns, [count, [, size]]) => ns + BigInt(count) * BigInt(size), 0n)
      expect(parseDuration(terms.map(([count, [unit]]) => `${count}${unit}`).join(''))).toBe(sum)
    }),
    { seed: 1 },
  )
})
