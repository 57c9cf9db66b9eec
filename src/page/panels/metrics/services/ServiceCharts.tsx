import { Table2 } from 'lucide-react'
import { useState } from 'react'
import { useStore } from 'zustand/react'
import { MS, type Ns } from '../../../../lib/time.ts'
import type { ServiceCalls } from '../../../../views/metrics/service-calls.ts'
import { PERCENTILES, computeServiceRates } from '../../../../views/metrics/service-rates.ts'
import { durationText, type TimeRange } from '../../../../views/reducers/index.ts'
import { IconButton } from '../../../design/index.ts'
import { findTimeIndex, useCrosshair, useTimeKeys } from '../../charts/crosshair.tsx'
import { Swatch, valueText } from '../../charts/Legend.tsx'
import { chooseWindowSize } from '../../charts/shown-range.ts'
import { TimeChart, type ChartProps, type Line } from '../../charts/TimeChart.tsx'
import { TimeTable } from '../../charts/TimeTable.tsx'
import type { Moment } from '../../../workbench/time/moment.ts'
import { errorsText, rateText } from './formats.ts'
import styles from './services.module.css'
import { useKeyedMemo } from '../../../shared/use-keyed-memo.ts'

interface Chart {
  title: string
  lines: Line[]
  format(value: number): string
  least: number
}

interface ServiceChartsProps {
  calls: ServiceCalls
  range: TimeRange
  moment: Moment
  height: number
}

/** Rate, errors and duration of one service over time. It must have had a request in the range. */
export function ServiceCharts({ calls, range, moment, height }: ServiceChartsProps) {
  const [isTable, setTable] = useState(false)
  const window = chooseWindowSize(range)
  const { times, charts, hasErrors } = useKeyedMemo(() => {
    const { times, rate, errors, took } = computeServiceRates(calls, range, window)
    const durations = PERCENTILES.map((percent, i) => ({ name: `p${percent}`, values: took[i]! }))
    const charts: Chart[] = [
      { title: 'rate', lines: [{ name: 'requests', values: rate }], format: rateText, least: 1 },
      { title: 'errors', lines: [{ name: 'failed', values: errors, ink: 'failed' }], format: errorsText, least: 0.1 },
      { title: 'duration', lines: durations, format: (ns) => (ns === 0 ? '0' : durationText(ns)), least: 10 * MS },
    ]
    return { times, charts, hasErrors: errors.some(Boolean) }
    // The calls grow in place.
  }, [calls, calls.ended.length, range.from, range.to, window])
  const read = (t: Ns): string =>
    charts
      .flatMap(({ lines, format }) =>
        lines.map(({ name, values }) => `${name} ${valueText(values[findTimeIndex(times, t)], format)}`),
      )
      .join(', ')
  const label = `Requests to ${calls.service}`
  const keys = useTimeKeys({ label, times, moment, read })
  return (
    <section className={styles.service} aria-label={calls.service}>
      <IconButton
        size="sm"
        label={isTable ? 'Show charts' : 'Show a table'}
        aria-pressed={isTable}
        onPress={() => setTable(!isTable)}
      >
        <Table2 aria-hidden />
      </IconButton>
      {isTable ? (
        <TimeTable
          caption={label}
          times={times}
          lines={charts.flatMap(({ lines }) => lines)}
          formats={charts.flatMap(({ lines, format }) => lines.map(() => format))}
          moment={moment}
        />
      ) : (
        <div className={styles.charts} {...keys}>
          {charts
            .filter(({ title }) => hasErrors || title !== 'errors')
            .map((chart) => (
              <TitledChart
                key={chart.title}
                {...chart}
                title={`${calls.service}: ${chart.title}`}
                times={times}
                range={range}
                moment={moment}
                height={height}
              />
            ))}
        </div>
      )}
      <p>{`Requests to ${calls.service}, in intervals of ${durationText(window)}.${hasErrors ? '' : ' None failed.'}`}</p>
    </section>
  )
}

/** The title has values only while the learner points at a moment: otherwise they would be taken for the range's. */
function TitledChart({ title, ...chart }: ChartProps & { title: string }) {
  const { times, lines, format } = chart
  const pointed = useStore(useCrosshair(), ({ t }) => t)
  return (
    <div className={styles.cell} aria-hidden="true">
      <div className={styles.title}>
        <b>{title}</b>
        {lines.map(({ name, values }, i) => (
          <span key={name}>
            {lines.length > 1 && (
              <>
                <Swatch of={i} width={12} /> {name}
              </>
            )}
            {pointed !== null && <b>{valueText(values[findTimeIndex(times, pointed)], format)}</b>}
          </span>
        ))}
      </div>
      <TimeChart {...chart} />
    </div>
  )
}
