import type { Plan } from '../../../course/sitting/plan.ts'
import { MS, SECOND } from '../../../lib/time.ts'
import type { Clock } from './saved-sitting.ts'
import type { Standing } from '../../course/stores/unfinished.ts'

/** If no page has looked after a sitting for so many milliseconds, its tab was closed, frozen or asleep. */
export const ASLEEP = 5000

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
