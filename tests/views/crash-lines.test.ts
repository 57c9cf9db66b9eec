import { expect, it } from 'vitest'
import type { PointOfNoReturn } from '../../src/contract/point-of-no-return.ts'
import { pointOfNoReturnText, withCrashLines } from '../../src/views/reducers/point-of-no-return.ts'

const event = { kind: 'fault.hit', seq: 7, t: 1e9, process: 'orders', id: 'crash-4', effect: 'killed' } as const
const found: PointOfNoReturn = {
  outcome: 'found',
  moment: { t: 1e9, event, message: null },
  remedy: 'faults',
  other: null,
  isLast: false,
  runs: 9,
  isWhole: true,
}
const text = 'orders was killed after line 97, before line 98 of orders/main.py'

it('[G60] a point of no return names the lines of its own crash, and of no later one', () => {
  expect(pointOfNoReturnText(withCrashLines(found, { seq: 8, text }))).toContain(`At 1 s ${text}. Until then`)
  expect(pointOfNoReturnText(withCrashLines(found, { seq: 80, text }))).toContain('crash-4')
})
