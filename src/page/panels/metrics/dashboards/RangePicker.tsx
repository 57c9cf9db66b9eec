import { useMemo } from 'react'
import type { TimeRange } from '../../../../views/reducers/index.ts'
import { useUi } from '../../../lab/index.ts'
import type { Moment } from '../../../workbench/time/moment.ts'
import { SelectField } from '../../parts/fields.tsx'
import { useMetricsPanelState } from '../panel-state.ts'
import styles from '../services/services.module.css'
import { dashboardRange, type DashboardRange } from './range.ts'

const RANGES: readonly { range: DashboardRange; title: string }[] = [
  { range: 'whole', title: 'Whole run' },
  { range: 30, title: 'Last 30 seconds' },
  { range: 60, title: 'Last minute' },
  { range: 300, title: 'Last 5 minutes' },
  { range: 900, title: 'Last 15 minutes' },
  { range: 3600, title: 'Last hour' },
  { range: 'zoom', title: 'Time bar’s range' },
]

/** The range that the learner has chosen, in the menu or by zooming the time bar. */
function useChoice() {
  const [{ dashboardRange: last }, remember] = useMetricsPanelState()
  const zoom = useUi((state) => state.range)
  const chosen: DashboardRange = zoom !== null && zoom !== last.zoom ? 'zoom' : last.chosen
  return { chosen, zoom, choose: (chosen: DashboardRange) => remember({ dashboardRange: { chosen, zoom } }) }
}

export function useDashboardRange(moment: Moment): TimeRange {
  const { chosen, zoom } = useChoice()
  const { from, to } = dashboardRange(chosen, zoom, moment)
  return useMemo(() => ({ from, to }), [from, to])
}

/** Chooses the period that all panels of a dashboard show. */
export function RangePicker() {
  const { chosen, choose } = useChoice()
  return (
    <div className={styles.range}>
      <SelectField
        label="Range"
        hideLabel
        choices={RANGES.map(({ range, title }) => ({ id: String(range), title }))}
        value={String(chosen)}
        onChange={(id) => choose(RANGES.find(({ range }) => String(range) === id)!.range)}
      />
    </div>
  )
}
