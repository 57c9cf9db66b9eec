import type { SpecOf } from '../../contract/faults.ts'
import { otherSide } from '../net/connection-state.ts'
import type { Rule } from './rule.ts'
import { scopeIncludes, logConnectionHit } from './scope.ts'

/**
 * [F6] A network partition: packets between two hosts are dropped or held, whichever host opened the connection. `to`
 * affects packets from `from` to `to`, and `from` those in the other direction.
 */
export const partition: Rule<SpecOf<'partition'>> = (k, fault, { conn, dir }) => {
  const source = conn.ends[dir]
  const target = conn.ends[otherSide(dir)]
  const along = scopeIncludes(fault, 'from', source) && scopeIncludes(fault, 'to', target)
  const against = scopeIncludes(fault, 'from', target) && scopeIncludes(fault, 'to', source)
  const { direction = 'both', hold = false } = fault.spec
  if (!(direction !== 'from' && along) && !(direction !== 'to' && against)) return null
  logConnectionHit(k, fault, conn, hold ? 'held' : 'dropped')
  return { action: hold ? 'hold' : 'lost' }
}
