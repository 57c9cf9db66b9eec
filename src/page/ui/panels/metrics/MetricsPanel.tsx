import { ChartNoAxesCombined } from 'lucide-react'
import type { ComponentType } from 'react'
import { useLessonStores, useUi } from '../../../stores/index.ts'
import type { MetricsView } from '../../../stores/ui.ts'
import { useMoment, type Moment } from '../shared-state/moment.ts'
import { Chips, fieldStyles } from '../parts/fields.tsx'
import { NothingYet } from '../parts/NothingYet.tsx'
import { AlertsView, useHasAlerts } from './alerts/AlertsView.tsx'
import { Answers } from './ask/use-answer.tsx'
import { Crosshairs } from '../charts/crosshair.tsx'
import { DashboardsView, useHasGrafana } from './dashboards/DashboardsView.tsx'
import { ExploreBar, ExploreView } from './explore/ExploreView.tsx'
import styles from './MetricsPanel.module.css'
import { ServicesView } from './services/ServicesView.tsx'

const VIEWS: readonly { id: MetricsView; title: string; View: ComponentType<{ moment: Moment }> }[] = [
  { id: 'services', title: 'Services', View: ServicesView },
  { id: 'explore', title: 'Explore', View: ExploreView },
  { id: 'alerts', title: 'Alerts', View: AlertsView },
  { id: 'dashboards', title: 'Dashboards', View: DashboardsView },
]

/** How the services do over time. */
export function MetricsPanel() {
  const moment = useMoment()
  const { ui } = useLessonStores()
  const view = useUi((state) => state.metricsView)
  const has: Partial<Record<MetricsView, boolean>> = { alerts: useHasAlerts(moment), dashboards: useHasGrafana() }
  const views = VIEWS.filter(({ id }) => has[id] !== false)
  const { id: current, View } = views.find(({ id }) => id === view) ?? views[0]!
  if (moment.events.length === 0) {
    return (
      <NothingYet
        icon={<ChartNoAxesCombined />}
        title="No requests yet"
        meanwhile="You will see here how many requests per second each service gets, how many fail, and how long they take."
      >
        Run the lab and send requests to see how many each service gets per second, how many fail, and how long they
        take.
      </NothingYet>
    )
  }
  return (
    <Answers>
      <Crosshairs>
        <div className={styles.panel}>
          <div className={fieldStyles.toolbar}>
            <Chips
              label="View"
              choices={views}
              pressed={(id) => id === current}
              onToggle={(id) => ui.setState({ metricsView: id as MetricsView })}
            />
            {current === 'explore' && <ExploreBar moment={moment} />}
          </div>
          <div className={styles.view}>
            <View moment={moment} />
          </div>
        </div>
      </Crosshairs>
    </Answers>
  )
}
