import { CircleAlert, Table2 } from 'lucide-react'
import { useEffect, useRef, useState, type RefObject } from 'react'
import { interpolate } from '../../../../views/metrics/grafana/interpolate.ts'
import { coerceText } from '../../../../views/metrics/grafana/json.ts'
import type { Panel } from '../../../../views/metrics/grafana/panel.ts'
import { whyNoValues } from '../../../../views/metrics/no-values.ts'
import { IconButton, Skeleton } from '../../../design/index.ts'
import { NoData } from '../../charts/NoData.tsx'
import { Problem } from '../explore/Problem.tsx'
import type { DashboardScope } from './context.ts'
import styles from './dashboards.module.css'
import { HeatPanel } from './HeatPanel.tsx'
import { Numbers } from './Numbers.tsx'
import { SeriesPanel } from './SeriesPanel.tsx'
import { TablePanel } from './TablePanel.tsx'
import { usePanelData, type PanelData } from './use-panel-data.ts'

/** A row of Grafana's grid, in px; and what the title and the legend of a panel take. */
const ROW = 30
const AROUND = 66

/** A panel of a dashboard, with the names of what it has and the lab does not draw. */
export function PanelFrame({ panel, shown }: { panel: Panel; shown: DashboardScope }) {
  const frame = useRef<HTMLElement>(null)
  const isVisible = useIsVisible(frame)
  const data = usePanelData(panel, shown, isVisible)
  const [isTable, setTable] = useState(false)
  const hasTable = (panel.kind === 'timeseries' || panel.kind === 'heatmap') && whyNoValues(data.series) === null
  const title = interpolate(panel.title, shown.variables, { interval: 0, scrape: 0, from: 0, to: 0, epoch: 0 })
  return (
    <section
      ref={frame}
      className={styles.panel}
      aria-label={title || 'Panel'}
      style={{ '--w': panel.w } as object}
      data-narrow={panel.w <= 6 || undefined}
      data-half={panel.w <= 12 || undefined}
    >
      <header>
        <h4 title={panel.description || title}>{title}</h4>
        {hasTable && (
          <IconButton
            size="sm"
            label={isTable ? 'Show the chart' : 'Show a table'}
            aria-pressed={isTable}
            onPress={() => setTable(!isTable)}
          >
            <Table2 aria-hidden />
          </IconButton>
        )}
      </header>
      <Content panel={panel} title={title} data={data} shown={shown} isTable={isTable} />
      {data.failures.map(({ query, expression, failure }) => (
        <Problem key={query} id={`${panel.id}-${query}`} failure={failure} expression={expression} />
      ))}
      {panel.missing.length > 0 && (
        <details className={styles.missing}>
          <summary>
            <CircleAlert aria-hidden /> Not drawn
          </summary>
          <ul>
            {panel.missing.map((what) => (
              <li key={what}>{what}</li>
            ))}
          </ul>
        </details>
      )}
    </section>
  )
}

function Content({
  panel,
  title,
  data: { series, failures, hint, isWaiting },
  shown: { range, moment },
  isTable,
}: {
  panel: Panel
  title: string
  data: PanelData
  shown: DashboardScope
  isTable: boolean
}) {
  if (panel.kind === 'text') return <p className={styles.text}>{coerceText(panel.options['content'])}</p>
  if (series.length === 0) {
    if (isWaiting) return <Skeleton label={`${title} is loading`} />
    return failures.length > 0 ? null : <NoData>{emptyText(panel, hint)}</NoData>
  }
  const height = Math.max(110, panel.h * ROW - AROUND)
  const named = { ...panel, title }
  switch (panel.kind) {
    case 'timeseries':
      return (
        <SeriesPanel panel={named} series={series} range={range} moment={moment} height={height} isTable={isTable} />
      )
    case 'heatmap':
      return (
        <HeatPanel
          label={title || 'Heatmap'}
          series={series}
          range={range}
          moment={moment}
          height={height}
          isTable={isTable}
        />
      )
    case 'table':
      return <TablePanel panel={named} series={series} />
    default:
      return <Numbers panel={named} series={series} />
  }
}

function emptyText({ targets }: Panel, hint: string): string {
  if (targets.length === 0) return 'This panel has no query. Add one to its "targets" in the dashboard’s file.'
  const isShort = targets.some(({ expression }) => /\[\$\{?__interval\b/.test(expression))
  return isShort
    ? 'A rate needs at least two values: write $__rate_interval instead of $__interval.'
    : hint || 'No series matches this panel’s query in this time range.'
}

/** A panel asks nothing before it comes into view. */
function useIsVisible(ref: RefObject<HTMLElement | null>): boolean {
  const [isVisible, setVisible] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver(([entry]) => setVisible(entry!.isIntersecting), { rootMargin: '200px' })
    observer.observe(ref.current!)
    return () => observer.disconnect()
  }, [ref])
  return isVisible
}
