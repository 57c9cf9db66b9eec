import type { Ns } from '../../../lib/time.ts'
import { useColours } from '../parts/colours.ts'
import styles from './chart.module.css'
import { findTimeIndex, useShownTime } from './crosshair.tsx'
import { CHART_COLOURS, getSeriesColour, getSeriesDash, type Ink } from './plot.ts'
import type { Line } from './TimeChart.tsx'

/** A piece of a line as the chart draws it. */
export function Swatch({ of, width = 18 }: { of: Ink; width?: number }) {
  const colours = useColours(CHART_COLOURS)
  return (
    <svg className={styles.swatch} width={width} height="6" aria-hidden="true">
      <line
        x1="0"
        x2={width}
        y1="3"
        y2="3"
        stroke={getSeriesColour(colours, of)}
        strokeWidth="2"
        strokeDasharray={getSeriesDash(of).join(' ')}
      />
    </svg>
  )
}

/** The lines with their values at the moment that is pointed at, or else at that of the time bar. */
export function Legend({
  times,
  lines,
  now,
  format,
}: {
  times: readonly Ns[]
  lines: readonly Line[]
  now: Ns
  format(value: number): string
}) {
  const at = findTimeIndex(times, useShownTime(now))
  return (
    <ul className={styles.legend}>
      {lines.map(({ name, values, ink }, i) => (
        <li key={name}>
          <Swatch of={ink ?? i} />
          <span className={styles.name} title={name}>
            {name}
          </span>
          <b>{valueText(values[at], format)}</b>
        </li>
      ))}
    </ul>
  )
}

/** A dash where there is no value. */
export const valueText = (value: number | null | undefined, format: (value: number) => string): string =>
  value === null || value === undefined ? '–' : format(value)
