import { ChevronDown, ChevronRight, LayoutDashboard } from 'lucide-react'
import { useCallback, useMemo, useState } from 'react'
import type { GrafanaDashboard } from '../../../../contract/grafana.ts'
import { readDashboard } from '../../../../views/metrics/grafana/dashboard.ts'
import type { VariableSelection } from '../../../../views/metrics/grafana/interpolate.ts'
import type { Panel } from '../../../../views/metrics/grafana/panel.ts'
import { useRun } from '../../../lab/index.ts'
import { Button, EmptyState } from '../../../design/index.ts'
import type { Moment } from '../../../workbench/time/moment.ts'
import { SelectField } from '../../parts/fields.tsx'
import { useMetricsPanelState } from '../panel-state.ts'
import { listGrafanaConfigs, listDashboards, type DashboardScope } from './context.ts'
import styles from './dashboards.module.css'
import { PanelFrame } from './PanelFrame.tsx'
import { useDashboardRange } from './RangePicker.tsx'
import { VariableField } from './VariableField.tsx'

export const useHasGrafana = (): boolean => listGrafanaConfigs(useRun((run) => run.lab)).length > 0

/** The lab whose files Grafana has. It takes edits at once, unlike the rest of a running lab. */
const useProvisioned = () => useRun(({ lab, edited }) => (listGrafanaConfigs(edited).length > 0 ? edited : lab))

/** The dashboards that the lab's Grafana is provisioned with. */
export function DashboardsView({ moment }: { moment: Moment }) {
  const lab = useProvisioned()
  const all = useMemo(() => listDashboards(lab), [lab])
  const [{ dashboard: wanted }, remember] = useMetricsPanelState()
  const chosen = all.find(({ file }) => file === wanted) ?? all[0]
  if (!chosen)
    return (
      <EmptyState icon={<LayoutDashboard />} title="No dashboards yet">
        To find dashboards, Grafana needs a file in /etc/grafana/provisioning/dashboards that names their folder.
      </EmptyState>
    )
  return (
    <div className={styles.dashboards}>
      {all.length > 1 && (
        <SelectField
          label="Dashboard"
          choices={all.map(({ file, content }) => ({ id: file, title: readDashboard({ file, content }).title }))}
          value={chosen.file}
          onChange={(dashboard) => remember({ dashboard })}
        />
      )}
      <DashboardView key={chosen.file} given={chosen} moment={moment} />
    </div>
  )
}

function DashboardView({ given, moment }: { given: GrafanaDashboard; moment: Moment }) {
  const lab = useRun((run) => run.lab)
  const provisioned = useProvisioned()
  const mistake = useRun(({ problems }) => problems.find(({ file }) => file === given.file))
  const range = useDashboardRange(moment)
  const { title, variables, panels, missing } = useMemo(() => readDashboard(given), [given])
  const [own, setOwn] = useState<Readonly<Record<string, string[]>>>({})
  const [resolved, setResolved] = useState<ReadonlyMap<string, VariableSelection>>(new Map())
  const [turned, setTurned] = useState<ReadonlySet<string>>(new Set())
  const onResolved = useCallback(
    (name: string, chosen: VariableSelection) => setResolved((before) => new Map(before).set(name, chosen)),
    [],
  )
  const first = moment.events[0]
  const shown: DashboardScope = {
    lab,
    sources: listGrafanaConfigs(provisioned).flatMap(({ sources }) => sources),
    variables: resolved,
    range,
    moment,
    epoch: first?.kind === 'run.start' ? first.epoch : 0,
  }
  const isReady = variables.every(({ name }) => resolved.has(name))
  const turn = (id: string) =>
    setTurned((before) => {
      const next = new Set(before)
      if (!next.delete(id)) next.add(id)
      return next
    })
  return (
    <>
      <h3>{title}</h3>
      {mistake && (
        <p
          className={styles.note}
        >{`This is the last valid version: ${given.file} has an error on line ${mistake.line}.`}</p>
      )}
      {missing.length > 0 && <p className={styles.note}>{`Not drawn: ${missing.join(', ')}.`}</p>}
      <div className={styles.variables}>
        {variables.map((variable) => (
          <VariableField
            key={variable.name}
            variable={variable}
            shown={shown}
            own={own[variable.name]}
            onResolved={onResolved}
            onChange={(values) => setOwn({ ...own, [variable.name]: values })}
          />
        ))}
      </div>
      {isReady && (
        <div className={styles.grid}>
          {inSight(panels, turned).map((panel) =>
            panel.kind === 'row' ? (
              <RowHeading
                key={panel.id}
                row={panel}
                isOpen={panel.isFolded === turned.has(panel.id)}
                onTurn={() => turn(panel.id)}
              />
            ) : (
              <PanelFrame key={panel.id} panel={panel} shown={shown} />
            ),
          )}
        </div>
      )}
      {panels.length === 0 && (
        <EmptyState icon={<LayoutDashboard />} title="This dashboard is empty">
          {`Add panels to ${given.file}.`}
        </EmptyState>
      )}
    </>
  )
}

/** Without the panels of rows that are folded. `turned`: rows that the learner has opened or folded. */
function inSight(panels: readonly Panel[], turned: ReadonlySet<string>): Panel[] {
  let isOpen = true
  return panels.filter((panel) => {
    if (panel.kind === 'row') isOpen = panel.isFolded === turned.has(panel.id)
    return panel.kind === 'row' || isOpen
  })
}

function RowHeading({ row, isOpen, onTurn }: { row: Panel; isOpen: boolean; onTurn(): void }) {
  return (
    <Button
      variant="quiet"
      size="sm"
      className={styles.row!}
      aria-expanded={isOpen}
      icon={isOpen ? <ChevronDown aria-hidden /> : <ChevronRight aria-hidden />}
      onPress={onTurn}
    >
      {row.title || 'Row'}
    </Button>
  )
}
