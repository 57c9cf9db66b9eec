import { useMemo } from 'react'
import { MS, SECOND, type Ns } from '../../../../lib/time.ts'
import { latestTraffic } from '../../../../views/metrics/latest-traffic.ts'
import { collectServiceCalls } from '../../../../views/metrics/service-calls.ts'
import { clockText, traces, type TimeRange } from '../../../../views/reducers/index.ts'
import { useUi } from '../../../lab/index.ts'
import { useWholeView, type Moment } from '../../../workbench/time/moment.ts'
import { useMetricsPanelState, type RangeName } from '../panel-state.ts'

interface ChosenRange {
  name: RangeName
  /** What the table covers; null if no request had ended by the moment in view. */
  range: TimeRange | null
  /** What the charts cover. It differs only in the past, so that a click in a chart does not cut that chart short. */
  drawn: TimeRange | null
  isZoomed: boolean
  choose(name: RangeName): void
}

/** The range that the learner has chosen, in the menu or by zooming the time bar. */
export function useChosenRange(moment: Moment): ChosenRange {
  const [{ range: chosen }, remember] = useMetricsPanelState()
  const zoom = useUi((state) => state.range)
  const view = useWholeView(traces, moment)
  const name = zoom !== null && zoom !== chosen.zoom ? 'zoom' : chosen.name
  const ranges = useMemo(() => {
    const { now, end } = moment
    if (name === 'latest') {
      const range = latestTraffic(collectServiceCalls(view), now)
      const last = now < end ? latestTraffic(collectServiceCalls(view), end) : range
      return { range, drawn: last !== null && last.from <= now ? last : range }
    }
    const [from, to] = name === 'zoom' && zoom !== null ? zoom : [0, end]
    const range = { from: Math.min(from, end), to: Math.min(to, end) }
    return { range, drawn: range }
  }, [name, zoom, view, moment])
  return { name, ...ranges, isZoomed: zoom !== null, choose: (name) => remember({ range: { name, zoom } }) }
}

/** "2.0 s to 10.5 s", or "01:05 to 02:05" once the run is longer than a minute. */
export function rangeText({ from, to }: TimeRange): string {
  const text = (t: Ns): string => {
    if (to - from < 999 * MS) return clockText(t)
    return to < 60 * SECOND ? `${(t / SECOND).toFixed(1)} s` : clockText(t).slice(0, -4)
  }
  return `${text(from)} to ${text(to)}`
}
