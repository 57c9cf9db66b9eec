import type { ProcessInput } from '../contract/process.ts'
import { processAt, schedule, type Kernel } from './kernel.ts'

/**
 * Queues an input for a process. The step that handles it is scheduled after everything else that is due at this
 * instant, so that a process gets all inputs of one instant in one call (SPEC T1).
 */
export function enqueueInput(k: Kernel, p: number, input: ProcessInput): void {
  const process = processAt(k, p)
  if (process.phase !== 'running') return
  process.inbox.push(input)
  queueStep(k, p)
}

export function queueStep(k: Kernel, p: number): void {
  const process = processAt(k, p)
  if (process.stepQueued) return
  process.stepQueued = true
  schedule(k, k.state.now, { kind: 'step', p, generation: process.generation })
}
