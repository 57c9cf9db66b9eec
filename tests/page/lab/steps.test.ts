import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { applyJournalSteps, diffDrafts } from '../../../src/page/lab/stores/saving/journal-steps.ts'
import type { Draft, Step } from '../../../src/page/shared/stores/storage/types.ts'

const path = fc.constantFrom('a.py', 'b.py', 'c/d.txt', '__proto__')
const text = fc
  .array(fc.constantFrom('a', 'ab', '\n', 'é', '🧵', '\ud83e', 'x'.repeat(70_000)), { maxLength: 6 })
  .map((parts) => parts.join(''))
const file = fc.oneof({ weight: 4, arbitrary: text }, fc.constant(null), fc.constant({ base64: '/w==' }))
const edits = fc.uniqueArray(fc.tuple(path, file), { selector: ([name]) => name }).map((all) => Object.fromEntries(all))
const draft = (version: number, tab: string | undefined, made: Draft['edits']): Draft => ({
  lessonId: 'l',
  version,
  tab,
  edits: made,
  open: Object.keys(made),
  active: '',
})

it('[U6] steps lead from any draft to any other, and on from it', async () => {
  await fc.assert(
    fc.property(edits, edits, edits, fc.constantFrom(undefined, 'other'), (one, two, three, by) => {
      const [first, second, third] = [draft(3, by, one), draft(4, 'me', two), draft(4, 'me', three)]
      const steps = JSON.parse(JSON.stringify([diffDrafts(first, second), diffDrafts(second, third)])) as Step[]
      expect(applyJournalSteps(first, steps)).toEqual({ ...third, version: 5 })
      expect(applyJournalSteps(second, steps)).toEqual({ ...third, version: 5 })
      expect(applyJournalSteps(draft(4, 'other', one), steps)).toEqual(draft(4, 'other', one))
    }),
    { numRuns: 300, seed: 7 },
  )
})
