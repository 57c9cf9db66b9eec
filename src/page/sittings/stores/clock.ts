import type { Plan } from '../../../course/sitting/plan.ts'
import { MS, SECOND, type Ns } from '../../../lib/time.ts'
import type { Clock } from './saved-sitting.ts'

/** If no page has looked after a sitting for so many milliseconds, its tab was closed, frozen or asleep. */
export const ASLEEP = 5000

/** Where a sitting without a result stands. */
export type Standing =
  /** `left`: the time on its clock, in whole seconds. */
  | { state: 'running'; left: Ns }
  /** `pauseLeft`: the ms until the clock runs by itself; null if it never does. */
  | { state: 'paused'; left: Ns; pauseLeft: number | null }
  /** `ended`: it is handed in, or its time is up. `outdated`: the site lacks its edition. `unknown`: it failed to load. */
  | { state: 'ended' | 'outdated' | 'unknown' }

/** In ms; Infinity if the rules set no limit. */
export const computePauseLeft = ({ rules: { pause } }: Plan, { paused }: Clock): number =>
  pause === null ? Infinity : Math.max(0, pause * 60_000 - paused)

/** [Z4] Reads a stored clock at the moment `wall`, as a page that opened the sitting then would. */
export function readClock(plan: Plan, clock: Clock, wall: number): Standing {
  const away = Math.max(0, wall - clock.seen)
  const pauseLeft = computePauseLeft(plan, clock) - away
  const isInOtherTab = clock.isRunning === true && away <= ASLEEP
  const left = Math.ceil((plan.limit - clock.now - Math.max(0, -pauseLeft) * MS) / SECOND) * SECOND
  if (left <= 0) return { state: 'ended' }
  if (isInOtherTab || pauseLeft <= 0) return { state: 'running', left }
  return { state: 'paused', left, pauseLeft: Number.isFinite(pauseLeft) ? pauseLeft : null }
}
