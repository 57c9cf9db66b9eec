import { useMemo } from 'react'
import { SECOND, type Ns } from '../../../lib/time.ts'
import { useUi } from '../../lab/index.ts'
import type { TimeRange } from '../../../views/reducers/index.ts'
import { ticks, wholeRun } from '../timebar/scale.ts'

/** The part of the run that the time bar shows. */
export function useShownRange(end: Ns): TimeRange {
  const chosen = useUi((state) => state.range)
  return useMemo(() => (chosen ? { from: chosen[0], to: chosen[1] } : wholeRun(end)), [chosen, end])
}

/**
 * How long events are counted together for one value: about a fortieth of the range, and a second at least where that
 * has ten.
 */
export const chooseWindowSize = (range: TimeRange): Ns =>
  Math.max(ticks(range, 40).step, Math.min(SECOND, ticks(range, 10).step))
