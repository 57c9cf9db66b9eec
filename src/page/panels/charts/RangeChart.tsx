import type { Ns } from '../../../lib/time.ts'
import { whyNoValues } from '../../../views/metrics/no-values.ts'
import { findTimeIndex, useTimeKeys } from './crosshair.tsx'
import { Legend, valueText } from './Legend.tsx'
import { NoData } from './NoData.tsx'
import { TimeChart, type ChartProps } from './TimeChart.tsx'
import { TimeTable } from './TimeTable.tsx'
import styles from './chart.module.css'

/** More than these would be read out for minutes. */
const READ_OUT = 8

/** A chart that keys read value by value, with its lines below it; or the table behind it. */
export function RangeChart({
  label,
  isTable,
  hasLegend = true,
  ...chart
}: ChartProps & { label: string; isTable: boolean; hasLegend?: boolean }) {
  const { times, lines, moment, format } = chart
  const read = (t: Ns): string => {
    const at = findTimeIndex(times, t)
    return (
      lines
        .slice(0, READ_OUT)
        .map(({ name, values }) => `${name} ${valueText(values[at], format)}`)
        .join(', ') || 'nothing'
    )
  }
  const keys = useTimeKeys({ label, times, moment, read })
  const why = whyNoValues(lines)
  if (why !== null) return <NoData>{why}</NoData>
  if (isTable) return <TimeTable caption={label} times={times} lines={lines} moment={moment} formats={[format]} />
  return (
    <div className={styles.range}>
      <div {...keys}>
        <TimeChart {...chart} />
      </div>
      {hasLegend && <Legend times={times} lines={lines} now={moment.now} format={format} />}
    </div>
  )
}
