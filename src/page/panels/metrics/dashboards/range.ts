import { SECOND, type Ns } from '../../../../lib/time.ts'
import type { TimeRange } from '../../../../views/reducers/index.ts'
import { wholeRun } from '../../timebar/scale.ts'

/** A range moves on in steps of this length, so that its points do not shift with every frame. */
const STEP: Ns = 5 * SECOND

/** The whole run, the part that the time bar shows, or the last so many seconds. */
export type DashboardRange = 'whole' | 'zoom' | number

/** The period that a dashboard shows. Going back within the last seconds of a run leaves them in view. */
export function dashboardRange(
  chosen: DashboardRange,
  zoom: readonly [Ns, Ns] | null,
  { now, end }: { now: Ns; end: Ns },
): TimeRange {
  if (chosen === 'zoom' && zoom !== null) return { from: zoom[0], to: zoom[1] }
  if (typeof chosen !== 'number') return wholeRun(end)
  const length = chosen * SECOND
  const endingAt = (t: Ns): TimeRange => {
    const to = Math.max(length, Math.ceil(t / STEP) * STEP)
    return { from: to - length, to }
  }
  const latest = endingAt(end)
  return now >= latest.from ? latest : endingAt(now)
}
