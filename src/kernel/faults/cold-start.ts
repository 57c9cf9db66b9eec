import { msToNs, type Ns } from '../../lib/time.ts'
import { processAt, type Kernel } from '../kernel.ts'
import { affectsProcess, logProcessHit } from './scope.ts'

/** [F25] How much longer this start takes. */
export function coldStartDelay(k: Kernel, p: number): Ns {
  const process = processAt(k, p)
  let delay = 0
  for (const fault of k.state.faults) {
    if (fault.spec.type !== 'cold_start' || !affectsProcess(fault, process)) continue
    delay += msToNs(fault.spec.startupDelay)
    logProcessHit(k, fault, process, `started ${fault.spec.startupDelay} ms later`)
  }
  return delay
}
