import { expect, it } from 'vitest'
import { SECOND } from '../../../../src/lib/time.ts'
import { tookText } from '../../../../src/page/panels/traces/span-text.ts'
import type { Span } from '../../../../src/views/reducers/index.ts'

it('gives a span the time that it has taken so far, which is none before the clock has reached it', () => {
  const span = { start: 2 * SECOND, end: 5 * SECOND } as Span
  expect([1, 3, 9].map((now) => tookText(span, now * SECOND))).toEqual(['0 ns', '1 s', '3 s'])
})
