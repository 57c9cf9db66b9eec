import type { Ns } from '../../../lib/time.ts'
import type { MarkKind, TimelineView } from '../../../views/reducers/index.ts'

/** Kinds that the tooltip describes, the most important first. */
export const TELLING: readonly MarkKind[] = [
  'rollout',
  'crash',
  'problem',
  'unhealthy',
  'restart',
  'start',
  'stop',
  'arm',
  'clear',
]
/**
 * Kinds at which the arrow keys stop. They also stop at the end of a blocked period, which the tooltip describes only
 * as a period.
 */
const STOPS: readonly MarkKind[] = [...TELLING, 'blocked', 'error']

/** Returns the next moment worth stopping at before or after `t`; null if there is none. */
export function nextMark(timeline: TimelineView, t: Ns, way: 1 | -1): { t: Ns; seq: number } | null {
  let best: { t: Ns; seq: number } | null = null
  for (const kind of STOPS) {
    const row = timeline.rows[kind]
    const index = way === 1 ? row.t.findIndex((at) => at > t) : row.t.findLastIndex((at) => at < t)
    const at = row.t[index]
    if (at !== undefined && (best === null || (way === 1 ? at < best.t : at > best.t)))
      best = { t: at, seq: row.seq[index]! }
  }
  return best
}
