import { drawRandom, type Kernel } from '../kernel.ts'
import type { FaultState } from '../state.ts'
import { isToxic } from './scope.ts'

/**
 * Draws for one fault, from the fault's own random stream (SPEC T3). With a correlation, this percentage of draws
 * repeats the previous one, so what happens to one packet is likelier for the next, as in netem. Unlike netem's
 * weighted mean, this keeps the configured shares.
 */
export function drawCorrelated(
  k: Kernel,
  fault: FaultState,
  correlation: number | undefined,
  fresh: () => number,
): number {
  if (!correlation) return fresh()
  const repeats = fault.last !== null && drawRandom(k, `fault/${fault.id}`) * 100 < correlation
  fault.last = repeats && fault.last !== null ? fault.last : fresh()
  return fault.last
}

export const createFaultRng = (k: Kernel, fault: FaultState) => (): number => drawRandom(k, `fault/${fault.id}`)

/**
 * Whether a fault affects this request. The answer depends only on the request's number, or, with a correlation, also
 * on the previous request.
 */
export function shouldInject(
  k: Kernel,
  fault: FaultState,
  id: number,
  share: number,
  correlation: number | undefined,
): boolean {
  if (!correlation) return isToxic(k, fault, id, share)
  return drawCorrelated(k, fault, correlation, createFaultRng(k, fault)) < share
}
