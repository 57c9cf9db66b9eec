import { Suspense, useEffect, useState, type ComponentType } from 'react'
import { isBroker, getServerSystem } from '../../../../contract/lab.ts'
import {
  isDeployed,
  getLayoutLab,
  useChecks,
  useLessonStores,
  useRun,
  useUi,
  useViewedLogHas,
} from '../../../lab/index.ts'
import { PANELS, PANEL_TITLES, type PanelId } from '../../../shared/stores/contract.ts'
import { summariseChecks } from '../../../shared/stores/progress/check-summary.ts'
import { faults, functions, hasBus, hasDatabase, modelRuns } from '../../../../views/reducers/index.ts'
import { bufferTyping } from '../../../shared/early-input.ts'
import { Button, Mark, isTabKeyboardFocused, Tabs, type Meaning, type TabItem } from '../../../design/index.ts'
import { useSqliteServices } from '../../../panels/database/use-sqlite-services.ts'
import { sentRequests } from '../../../panels/http/history.ts'
import { whenIdle } from '../../../shared/idle.ts'
import { EnlargeButton } from '../../../workbench/EnlargeButton.tsx'
import { anchorOf, useIsIntroduced, useMetControls } from '../../../workbench/introduced-controls.ts'
import { useIsTouch } from '../../../shared/use-media-query.ts'
import { HttpPanel } from '../../../panels/http/HttpPanel.tsx'
import { InTurn } from '../../../workbench/time/InTurn.tsx'
import { useMoment, useView, useWholeView, wholeView } from '../../../workbench/time/moment.ts'
import { Guarded } from '../../../design/Guarded.tsx'
import { lazyPanel } from '../../../panels/parts/lazy-panel.tsx'
import { Count, countUpTo } from '../../../panels/parts/TabCount.tsx'
import { lazyOptional } from '../../../design/lazy.tsx'
import styles from './PanelDeck.module.css'

/** Panels that are not visible at first. They load once the page is complete. */
const LATER = {
  traces: lazyPanel('The traces', async () => (await import('../../../panels/traces/TracesPanel.tsx')).TracesPanel),
  metrics: lazyPanel(
    'The metrics',
    async () => (await import('../../../panels/metrics/MetricsPanel.tsx')).MetricsPanel,
  ),
  logs: lazyPanel('The logs', async () => (await import('../../../panels/logs/LogsPanel.tsx')).LogsPanel),
  events: lazyPanel('The events', async () => (await import('../../../panels/events/EventsPanel.tsx')).EventsPanel),
  faults: lazyPanel('The faults', async () => (await import('../../../panels/faults/FaultPanel.tsx')).FaultPanel),
  bus: lazyPanel('The bus', async () => (await import('../../../panels/bus/BusPanel.tsx')).BusPanel),
  database: lazyPanel(
    'The database',
    async () => (await import('../../../panels/database/DatabasePanel.tsx')).DatabasePanel,
  ),
  cost: lazyPanel('The cost', async () => (await import('../../../panels/cost/CostPanel.tsx')).CostPanel),
  models: lazyPanel('The models', async () => (await import('../../../panels/models/ModelsPanel.tsx')).ModelsPanel),
  checks: lazyPanel('The checks', async () => (await import('../../../lesson/checks/ChecksPanel.tsx')).ChecksPanel),
  terminal: lazyPanel(
    'The terminal',
    async () => (await import('../../../panels/terminal/TerminalPanel.tsx')).TerminalPanel,
  ),
  preview: lazyPanel(
    'The preview',
    async () => (await import('../../../panels/preview/PreviewPanel.tsx')).PreviewPanel,
  ),
  experiment: lazyPanel(
    'The experiment',
    async () => (await import('../../../panels/experiment/ExperimentPanel.tsx')).ExperimentPanel,
  ),
}

const BANNER = lazyPanel(
  'The failed check',
  async () => (await import('../../../lesson/checks/CheckBanner.tsx')).CheckBanner,
)
const FoldAhead = lazyOptional(() => import('../../../panels/traces/FoldAhead.tsx'))
const EntryCount = lazyOptional(() => import('../../../panels/logs/EntryCount.tsx'))
const MessageCount = lazyOptional(() => import('../../../panels/bus/MessageCount.tsx'))

const PANEL_CONTENT: Record<PanelId, Pick<TabItem<PanelId>, 'content' | 'extra'>> = {
  requests: { content: <HttpPanel />, extra: <SentCount /> },
  traces: { content: <LATER.traces.Panel /> },
  metrics: { content: <LATER.metrics.Panel /> },
  logs: { content: <LATER.logs.Panel />, extra: <LazyCount of={EntryCount} /> },
  events: { content: <LATER.events.Panel />, extra: <EventCount /> },
  faults: { content: <LATER.faults.Panel />, extra: <FaultCount /> },
  bus: { content: <LATER.bus.Panel />, extra: <LazyCount of={MessageCount} /> },
  database: { content: <LATER.database.Panel /> },
  cost: { content: <LATER.cost.Panel /> },
  models: { content: <LATER.models.Panel /> },
  checks: { content: <LATER.checks.Panel />, extra: <CheckCount /> },
  terminal: { content: <LATER.terminal.Panel /> },
  preview: { content: <LATER.preview.Panel /> },
  experiment: { content: <LATER.experiment.Panel /> },
}

/** The panels of a lesson behind one row of tabs. */
export function PanelDeck({ onShowMap }: { onShowMap?: (() => void) | undefined }) {
  const { ui, experiments, lesson, kind } = useLessonStores()
  const panel = useUi((state) => state.panel)
  const isOfCheck = useUi((state) => state.source.kind === 'check')
  const has: Partial<Record<PanelId, boolean>> = {
    bus: useHasBus(),
    database: useHasDatabase(),
    cost: useHasFunctions(),
    models: useHasModels(),
    experiment: experiments !== undefined,
    checks: lesson.sitting === undefined && !isDeployed(kind),
  }
  const hasAllTabs = useIsIntroduced('all-tabs')
  const isTouch = useIsTouch()
  const [isIdle, setIdle] = useState(false)
  const shown = PANELS.filter((id) => has[id] !== false)
  const wanted = Object.entries(LATER)
    .filter(([id]) => has[id as PanelId] !== false)
    .map(([id]) => id)
    .join()
  useEffect(
    () =>
      whenIdle(() => {
        for (const id of wanted.split(',')) LATER[id as keyof typeof LATER].preload()
        if (wanted.includes('checks')) BANNER.preload()
        setIdle(true)
      }, 5000),
    [wanted],
  )
  // [U83] The panels that a beginner has not met wait in the menu.
  const met = useMetControls()
  const unmet = shown.filter((id) => id !== 'requests' && met?.includes(id) === false)
  const firstInMenu = met === null ? !hasAllTabs && 'faults' : unmet[0]
  const items = [...shown.filter((id) => !unmet.includes(id)), ...unmet].map((id): TabItem<PanelId> => {
    const { content, extra } = PANEL_CONTENT[id]
    // A page in the preview would go on running unseen.
    const keepsState = id !== 'preview'
    return {
      id,
      title: PANEL_TITLES[id],
      extra,
      keepsState,
      startsMenu: id === firstInMenu,
      anchorName: id === 'requests' ? undefined : anchorOf(id),
      content: <Guarded title={PANEL_TITLES[id]}>{content}</Guarded>,
    }
  })
  const select = (id: PanelId) => {
    if (id === 'terminal' && panel !== id && !isTouch && !isTabKeyboardFocused()) bufferTyping('terminal')
    ui.getState().showPanel(id)
  }
  return (
    <InTurn>
      <Tabs
        label="Panels"
        items={items}
        selected={items.some(({ id }) => id === panel) ? panel : 'requests'}
        hasMenu
        tools={
          <>
            {onShowMap && (
              <Button size="sm" variant="quiet" onPress={onShowMap}>
                Show map
              </Button>
            )}
            <EnlargeButton part="panel" />
          </>
        }
        notice={isOfCheck && panel !== 'checks' && <BANNER.Panel />}
        onSelect={select}
      />
      {isIdle && (
        <Suspense fallback={null}>
          <FoldAhead />
        </Suspense>
      )}
    </InTurn>
  )
}

function SentCount() {
  const moment = useMoment()
  return <Count n={countUpTo(useWholeView(sentRequests, moment).list, moment)} />
}

/** The code behind such a count is not loaded before there is a run. */
function LazyCount({ of: Counted }: { of: ComponentType }) {
  return useMoment().count === 0 ? null : (
    <Suspense fallback={null}>
      <Counted />
    </Suspense>
  )
}

function EventCount() {
  return <Count n={useMoment().count} />
}

function FaultCount() {
  const n = useView(faults, useMoment()).armed.size
  return n === 0 ? null : <Dot meaning="injected" words={`${n} active`} />
}

/** Whether to show the tab: there is a broker in the lab or in the log in view. */
function useHasBus(): boolean {
  const inLab = useRun((run) => getLayoutLab(run)?.services.some(isBroker) ?? false)
  return useViewedLogHas((events) => wholeView(hasBus, events).found) || inLab
}

/** The same for databases, and for services that use SQLite. */
function useHasDatabase(): boolean {
  const inLab = useRun(
    (run) => getLayoutLab(run)?.services.some((service) => getServerSystem(service) === 'postgres') ?? false,
  )
  const hasSqlite = useSqliteServices(useRun((run) => getLayoutLab(run)?.services)).length > 0
  return useViewedLogHas((events) => wholeView(hasDatabase, events).found) || inLab || hasSqlite
}

/** The same for serverless functions, which are what costs. */
function useHasFunctions(): boolean {
  const inLab = useRun((run) => getLayoutLab(run)?.services.some((service) => service.function) ?? false)
  return useViewedLogHas((events) => wholeView(functions, events).all.size > 0) || inLab
}

/** The same for models: their cards, or their runs. */
function useHasModels(): boolean {
  const inLab = useRun((run) => (getLayoutLab(run)?.models?.length ?? 0) > 0)
  return useViewedLogHas((events) => wholeView(modelRuns, events).runs.length > 0) || inLab
}

function CheckCount() {
  const results = useChecks((state) => state.results)
  const checks = summariseChecks(results)
  const passed = checks.filter((c) => c.outcome === 'passed').length
  const isInterrupted = useChecks((state) => state.status === 'interrupted')
  if (checks.length === 0 || (isInterrupted && passed === checks.length)) return null
  return <Dot meaning={passed === checks.length ? 'healthy' : 'failed'} words={`${passed}/${checks.length} passed`} />
}

/** A mark on the tab's upper edge. */
function Dot({ meaning, words }: { meaning: Meaning; words: string }) {
  return (
    <span className={styles.dot} title={words}>
      <Mark meaning={meaning} />
      <span className="visually-hidden"> {words}</span>
    </span>
  )
}
