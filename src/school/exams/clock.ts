import { LEEWAY_MINUTES } from '../../contract/school-exams.ts'
import type { SittingRules } from '../../contract/sitting.ts'
import { MINUTE } from '../../course/sitting/plan.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import type { Sitting } from './tables.ts'

/** Requests take time, so the page's clock and the school's may differ by this much without meaning anything. */
export const TOLERANCE: Ns = 5 * SECOND
/** After the time and the allowance are used up, the last actions may still arrive for so long. */
const LAST_CALL: Ns = 2 * MINUTE
/** The minutes of pause in an exam that sets no limit. Every sitting has to end. */
const MAX_PAUSE_MINUTES = 24 * 60

type Clock = Pick<Sitting, 'clock' | 'allowance' | 'seen_at' | 'ends_at'>

export const newClock = (from: Ns, limit: Ns, { pause }: Pick<SittingRules, 'pause'>, wall: number): Clock =>
  clockAt(from, ((pause ?? MAX_PAUSE_MINUTES) + LEEWAY_MINUTES) * MINUTE, limit, wall)

/**
 * [SC32] The school's clock after news from a lab that is at `now` and hurries to `goal`. It runs with the wall clock.
 * It waits for a lab that is behind for as long as the allowance lasts, and follows one that has skipped ahead.
 */
export function advanceExamClock(sitting: Sitting, now: Ns, goal: Ns, wall: number): Clock {
  const own = sitting.clock + Math.max(0, wall - sitting.seen_at.getTime()) * MS
  const behind = own - Math.max(now, goal)
  const waited = behind > TOLERANCE ? Math.min(behind, sitting.allowance) : 0
  return clockAt(now - own > TOLERANCE ? now : own - waited, sitting.allowance - waited, sitting.time_limit, wall)
}

const clockAt = (clock: Ns, allowance: Ns, limit: Ns, wall: number): Clock => ({
  clock,
  allowance,
  seen_at: new Date(wall),
  ends_at: new Date(wall + (limit - clock + allowance + LAST_CALL) / MS),
})
