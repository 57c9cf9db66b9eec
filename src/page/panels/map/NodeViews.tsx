import {
  BellRing,
  BrainCircuit,
  ChartLine,
  ChartNoAxesGantt,
  CircleDollarSign,
  Code,
  Database,
  LayoutDashboard,
  Mailbox,
  ScrollText,
} from 'lucide-react'
import { isBus, servesModels } from '../../../contract/servers.ts'
import { useLessonStores, useRun, useWorkspace, type UiState } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'
import { findEntryFile } from './entry-file.ts'
import type { MapNode } from './map-content.ts'
import styles from './ServiceMap.module.css'

interface View {
  title: string
  Icon: typeof Code
  show(ui: UiState): void
}

/** The ways from a service to its code and to the panels that are about it. The most useful comes first. */
export function NodeViews({ node, onDone }: { node: MapNode; onDone(): void }) {
  const { ui } = useLessonStores()
  const service = useRun(({ lab }) => lab?.services.find(({ name }) => name === node.service))
  const files = useWorkspace((workspace) => workspace.files)
  const entry = service ? findEntryFile(service, files) : null
  const system = service?.broker
  const views: (View | false)[] = [
    entry !== null && { title: 'Open code', Icon: Code, show: (ui) => ui.revealCode(entry.path, entry.line) },
    service?.grafana !== undefined && {
      title: 'Dashboards',
      Icon: LayoutDashboard,
      show: (ui) => ui.showMetrics('dashboards'),
    },
    (system === 'prometheus' || system === 'otel-lgtm') && {
      title: 'Query',
      Icon: ChartLine,
      show: (ui) => ui.showMetrics('explore'),
    },
    system === 'alertmanager' && { title: 'Alerts', Icon: BellRing, show: (ui) => ui.showMetrics('alerts') },
    (system === 'jaeger' || system === 'otel-collector' || system === 'otel-lgtm') && {
      title: 'Traces',
      Icon: ChartNoAxesGantt,
      show: (ui) => ui.showPanel('traces'),
    },
    system === 'postgres' && { title: 'Database', Icon: Database, show: (ui) => ui.showPanel('database') },
    isBus(system) && { title: 'Bus', Icon: Mailbox, show: (ui) => ui.showPanel('bus') },
    servesModels(system) && { title: 'Models', Icon: BrainCircuit, show: (ui) => ui.showPanel('models') },
    node.fleet !== null && { title: 'Cost', Icon: CircleDollarSign, show: (ui) => ui.showPanel('cost') },
    { title: 'Logs', Icon: ScrollText, show: (ui) => ui.showLogs(node.id) },
  ]
  return (
    <div className={styles.buttons} role="group" aria-label={`Inspect ${node.title}`}>
      {views
        .filter((view) => view !== false)
        .map(({ title, Icon, show }, i) => (
          <Button
            key={title}
            size="sm"
            variant={i === 0 ? 'primary' : 'secondary'}
            icon={<Icon aria-hidden />}
            onPress={() => {
              onDone()
              // The popup keeps the focus until it has closed, so the editor could not take it earlier.
              requestAnimationFrame(() => show(ui.getState()))
            }}
          >
            {title}
          </Button>
        ))}
    </div>
  )
}
