import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { trackLines } from '../../../src/page/lab/stores/track-lines.ts'

const lines = (count: number, word: string): string[] => Array.from({ length: count }, (_, i) => `${word} ${i}`)

it('[U81] a mark stays with its line, whatever is added or removed around it', async () => {
  const count = fc.integer({ min: 0, max: 8 })
  await fc.assert(
    fc.property(count, count, count, count, fc.constantFrom('\n', '\r\n'), (above, added, removed, below, ending) => {
      const before = [...lines(above, 'a'), 'marked', ...lines(below, 'b')]
      const after = [...lines(added, 'new'), ...before.slice(Math.min(removed, above))]
      const line = after.indexOf('marked') + 1
      expect(trackLines(before.join('\n'), after.join(ending), { from: above + 1, to: above + 1 })).toEqual({
        from: line,
        to: line,
      })
    }),
    { seed: 1 },
  )
})

it('[U81] a line that is edited keeps its mark, and one that is deleted leaves it to the next', () => {
  expect(trackLines('a\nb\nc\nd', 'new\na\nB\nC\nd', { from: 3, to: 3 })).toEqual({ from: 4, to: 4 })
  expect(trackLines('a\nb\nc', 'a\nc', { from: 2, to: 2 })).toEqual({ from: 2, to: 2 })
  expect(trackLines('a\nb\nc', 'a', { from: 2, to: 3 })).toEqual({ from: 1, to: 1 })
})
