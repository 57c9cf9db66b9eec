import { TICK, type StepResult } from '../../contract/process.ts'
import { msToNs, type Ns } from '../../lib/time.ts'
import { processAt, type Kernel } from '../kernel.ts'
import { logProcessHit } from './scope.ts'

/** The processor time assumed for a step if nothing has measured it: 0.1 ms. */
const UNCOUNTED = 10

/** [F21] The extra time that a step takes because faults slow the processor down; 0 if none does. */
export function stepCost(k: Kernel, p: number, result: StepResult): Ns {
  if (k.state.faults.length === 0) return 0
  const process = processAt(k, p)
  let cost = 0
  for (const fault of k.state.faults) {
    const { spec } = fault
    if (spec.type !== 'slow' || !fault.struck.some((one) => one.name === process.name)) continue
    cost += msToNs(spec.delay ?? 0) + Math.round(((spec.factor ?? 1) - 1) * (result.ticks ?? UNCOUNTED) * TICK)
    logProcessHit(k, fault, process, 'slowed down')
  }
  return cost
}
