import { ChartNoAxesCombined } from 'lucide-react'
import { memo, useRef, type ComponentType } from 'react'
import { useLessonStores, useUi } from '../../lab/index.ts'
import type { MetricsView } from '../../lab/stores/ui.ts'
import { Crosshairs } from '../charts/crosshair.tsx'
import { classes } from '../../design/index.ts'
import { Chips, fieldStyles } from '../parts/fields.tsx'
import { NothingYet } from '../parts/NothingYet.tsx'
import { useAtPace } from '../parts/use-at-pace.ts'
import { useSize } from '../parts/use-size.ts'
import { useMoment, type Moment } from '../../workbench/time/moment.ts'
import { AlertsView, useHasAlerts } from './alerts/AlertsView.tsx'
import { MetricsClientProvider } from './ask/use-answer.tsx'
import { DashboardsView, useHasGrafana } from './dashboards/DashboardsView.tsx'
import { RangePicker } from './dashboards/RangePicker.tsx'
import { ExploreBar, ExploreView } from './explore/ExploreView.tsx'
import styles from './MetricsPanel.module.css'
import { RangeField } from './services/RangeField.tsx'
import { ServicesView } from './services/ServicesView.tsx'
import type { ViewProps } from './view.ts'

interface Entry {
  id: MetricsView
  title: string
  /** Completes "Run the lab to ...". */
  purpose: string
  View: ComponentType<ViewProps>
  /** The view's own controls in the toolbar. */
  Bar?: ComponentType<{ moment: Moment }>
}

const VIEWS: readonly Entry[] = [
  {
    id: 'services',
    title: 'Services',
    purpose: 'see how many requests each service gets, how many fail, and how long they take',
    View: ServicesView,
    Bar: RangeField,
  },
  { id: 'explore', title: 'Explore', purpose: 'query its metrics with PromQL', View: ExploreView, Bar: ExploreBar },
  { id: 'alerts', title: 'Alerts', purpose: 'see when its alerts fire', View: AlertsView },
  {
    id: 'dashboards',
    title: 'Grafana dashboards',
    purpose: 'see its dashboards',
    View: DashboardsView,
    Bar: RangePicker,
  },
]

/** The shortest time between two updates of a running lab, in ms. Nobody can read numbers that change every frame. */
const PACE = 250

/** How the services do over time. */
export function MetricsPanel() {
  const latest = useMoment()
  return <Views moment={useAtPace(latest, latest.live ? PACE : 0)} />
}

const Views = memo(function Views({ moment }: { moment: Moment }) {
  const { ui } = useLessonStores()
  const view = useUi((state) => state.metricsView)
  const frame = useRef<HTMLDivElement>(null)
  const { height } = useSize(frame)
  const has: Partial<Record<MetricsView, boolean>> = { alerts: useHasAlerts(moment), dashboards: useHasGrafana() }
  const views = VIEWS.filter(({ id }) => has[id] !== false)
  const { id: current, purpose, View, Bar } = views.find(({ id }) => id === view) ?? views[0]!
  const hasRun = moment.events.length > 0
  return (
    <MetricsClientProvider>
      <Crosshairs>
        <div className={styles.panel}>
          <div className={classes(fieldStyles.toolbar, styles.toolbar)}>
            <Chips
              label="View"
              choices={views}
              pressed={(id) => id === current}
              onToggle={(id) => ui.setState({ metricsView: id as MetricsView })}
            />
            {hasRun && Bar && <Bar moment={moment} />}
          </div>
          <div ref={frame} className={styles.view}>
            {hasRun ? (
              <View moment={moment} height={height} />
            ) : (
              <NothingYet icon={<ChartNoAxesCombined />} title="No metrics yet" meanwhile={`Soon you can ${purpose}.`}>
                {`Run the lab to ${purpose}.`}
              </NothingYet>
            )}
          </div>
        </div>
      </Crosshairs>
    </MetricsClientProvider>
  )
})
