import { useMemo } from 'react'
import { collectServiceCalls } from '../../../../views/metrics/service-calls.ts'
import { computeCallStats } from '../../../../views/metrics/service-rates.ts'
import { serviceRows, type ServiceRow } from '../../../../views/metrics/service-table.ts'
import { traces } from '../../../../views/reducers/index.ts'
import { NoData } from '../../charts/NoData.tsx'
import { useWholeView } from '../../../workbench/time/moment.ts'
import { useMetricsPanelState } from '../panel-state.ts'
import type { ViewProps } from '../view.ts'
import { rangeText, useChosenRange } from './range.ts'
import { ServiceCharts } from './ServiceCharts.tsx'
import styles from './services.module.css'
import { ServiceTable } from './ServiceTable.tsx'

/** In px: a row of the table, and the headings and margins around a chart. */
const ROW = 25
const AROUND = 26

/** Rate, errors and duration of all services, from what the network saw, and the charts of one of them. */
export function ServicesView({ moment, height }: ViewProps) {
  const view = useWholeView(traces, moment)
  const [{ service: wanted }] = useMetricsPanelState()
  const { range, drawn } = useChosenRange(moment)
  const rows = useMemo(
    () => serviceRows(view, range ?? { from: 0, to: 0 }, moment.past ? null : moment.end),
    [view, range, moment],
  )
  if (rows.length === 0)
    return (
      <NoData title="No requests yet">
        Send a request to a service. Once the request completes, this table shows how many requests each service gets,
        how many fail, and how long they take.
      </NoData>
    )
  if (range === null && moment.past)
    return (
      <NoData title="No request had completed by this moment">Move the time bar forward, or choose “Whole run”.</NoData>
    )
  const { service, values } = rows.find((row) => row.service === wanted) ?? firstBusy(rows)
  const calls = collectServiceCalls(view).services.find((one) => one.service === service)
  const inside = new Set(view.services.values())
  const silent = [...view.services]
    .filter(([process, name]) => !view.servers.has(process) && !rows.some((row) => row.service === name))
    .map(([, name]) => name)
  return (
    <div className={styles.services}>
      <ServiceTable
        caption={range === null ? 'Services' : `Services from ${rangeText(range)}`}
        rows={rows}
        inside={inside}
        selected={service}
      />
      {calls && range && values.requests! > 0 ? (
        <ServiceCharts
          calls={calls}
          range={drawn && computeCallStats(calls, drawn).requests > 0 ? drawn : range}
          moment={moment}
          height={Math.max(84, Math.min(240, height - (rows.length + 1) * ROW - AROUND))}
        />
      ) : (
        <NoData title={`No request to ${service} completed in this range`}>Send one, or choose another range.</NoData>
      )}
      <p className={styles.note}>
        {silent.length > 0 && `No requests yet: ${[...new Set(silent)].join(', ')}. `}
        Durations are as callers saw them. Highlighted: errors, a p95 or p99 far above the service’s own median, and a
        rate or median far above that of the other services.
      </p>
    </div>
  )
}

/** A single request, such as the one that starts a load generator, makes a dull chart. */
const firstBusy = (rows: readonly ServiceRow[]): ServiceRow =>
  rows.find(({ values }) => values.requests! > 1) ?? rows.find(({ values }) => values.requests! > 0) ?? rows[0]!
