import type { SpecOf } from '../../contract/faults.ts'
import { createFaultRng, drawCorrelated } from './probability.ts'
import type { Rule } from './rule.ts'
import { matchesDirection, logConnectionHit } from './scope.ts'

/** [F2] A share of packets is lost. TCP sends them again (N1), so programs see delay. */
export const loss: Rule<SpecOf<'loss'>> = (k, fault, { conn, dir }) => {
  const { percent, correlation, direction } = fault.spec
  if (!matchesDirection(direction, dir)) return null
  if (drawCorrelated(k, fault, correlation, createFaultRng(k, fault)) * 100 >= percent) return null
  logConnectionHit(k, fault, conn, 'lost')
  return { action: 'lost' }
}
