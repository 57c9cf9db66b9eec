import { KILLED } from '../../contract/events.ts'
import { isProcessFault } from '../../contract/fault-targets.ts'
import type { FaultSpec } from '../../contract/faults.ts'
import { msToNs } from '../../lib/time.ts'
import { processAt, type Kernel } from '../kernel.ts'
import { crash, restart } from '../lifecycle.ts'
import type { FaultState } from '../state.ts'
import { logProcessHit } from './scope.ts'

type TriggeredSpec = Extract<FaultSpec, { type: 'crash' | 'restart' | 'hang' | 'slow' }>
export type TriggeredFault = FaultState & { spec: TriggeredSpec }

export const isTriggered = (fault: FaultState): fault is TriggeredFault =>
  isProcessFault(fault.spec.type) && ['crash', 'restart', 'hang', 'slow'].includes(fault.spec.type)

/** Applies the fault to a process. */
export function applyProcessFault(k: Kernel, fault: TriggeredFault, p: number): void {
  const process = processAt(k, p)
  const { spec } = fault
  fault.struck.push({ name: process.name, generation: process.generation })
  // A slowdown is reported only after it has happened.
  if (spec.type === 'slow') return
  if (process.phase === 'exited' && spec.type !== 'restart') return
  if (spec.type === 'hang') logProcessHit(k, fault, process, 'stopped')
  else {
    logProcessHit(k, fault, process, spec.type === 'crash' ? KILLED : `restarted after ${spec.delay ?? 0} ms`)
    if (spec.type === 'crash') crash(k, p)
    else restart(k, p, msToNs(spec.delay ?? 0))
  }
}
