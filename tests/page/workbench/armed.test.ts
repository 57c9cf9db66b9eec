import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { findArmedFaultId, listArmedFaults } from '../../../src/page/workbench/active-faults.ts'
import { lesson } from '../fakes.ts'

const saved = lesson.faults[0]!
const arm = (id: string): LabEvent => ({
  seq: 0,
  t: 0,
  process: '',
  kind: 'fault.arm',
  id,
  spec: { latency: 3000, type: 'latency' },
  scope: { to: 'payments', from: 'orders', duration: undefined },
})
const clear = (id: string): LabEvent => ({ seq: 1, t: 1, process: '', kind: 'fault.clear', id, reason: 'command' })

it('finds a saved fault among the armed ones by what it does, whatever its id and the order of its keys', () => {
  expect(findArmedFaultId(saved, listArmedFaults({ events: [arm('fault-1')] }))).toBe('fault-1')
  expect(findArmedFaultId(saved, listArmedFaults({ events: [arm('fault-1'), clear('fault-1')] }))).toBeUndefined()
  expect(
    findArmedFaultId({ ...saved, scope: { to: 'payments' } }, listArmedFaults({ events: [arm('fault-1')] })),
  ).toBeUndefined()
})
