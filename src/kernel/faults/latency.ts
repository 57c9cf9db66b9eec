import type { SpecOf } from '../../contract/faults.ts'
import { msToNs } from '../../lib/time.ts'
import type { Kernel } from '../kernel.ts'
import type { FaultState } from '../state.ts'
import { createFaultRng, drawCorrelated } from './probability.ts'
import type { Rule } from './rule.ts'
import { matchesDirection, logConnectionHit } from './scope.ts'

/** [F1] Delays every packet by `latency`, plus or minus `jitter` times a random factor of the chosen distribution. */
export const latency: Rule<SpecOf<'latency'>> = (k, fault, { conn, dir }) => {
  const { latency: ms, jitter = 0, direction } = fault.spec
  if (!matchesDirection(direction, dir)) return null
  const drift = jitter > 0 ? deviate(k, fault) * jitter : 0
  logConnectionHit(k, fault, conn, 'delayed')
  return { action: 'delay', delay: Math.max(0, msToNs(ms + drift)) }
}

function deviate(k: Kernel, fault: FaultState & { spec: SpecOf<'latency'> }): number {
  const next = createFaultRng(k, fault)
  const { distribution = 'uniform', correlation } = fault.spec
  return drawCorrelated(k, fault, correlation, () => Math.min(4, DEVIATES[distribution](next)))
}

/**
 * Random factors for the jitter. They use only operations that are exact in every engine: the last bits of a logarithm
 * or a power differ between engines. Cut off at 4, as netem's tables are.
 */
const DEVIATES: Record<NonNullable<SpecOf<'latency'>['distribution']>, (next: () => number) => number> = {
  /** Between -1 and 1. */
  uniform: (next) => 2 * next() - 1,
  /** Mean 0 and deviation 1: the sum of twelve uniform numbers minus its mean (Irwin-Hall distribution). */
  normal: (next) => {
    let sum = -6
    for (let i = 0; i < 12; i++) sum += next()
    return Math.max(-4, sum)
  },
  /**
   * Most packets are a little early and a few very late: a Pareto distribution of shape 4, shifted and scaled to mean 0
   * and deviation 1.
   */
  pareto: (next) => (1 / Math.sqrt(Math.sqrt(1 - next())) - 4 / 3) / Math.sqrt(2 / 9),
}
