import { reduceValues } from '../../../../views/metrics/grafana/reduce.ts'
import { displayFieldValue } from '../../../../views/metrics/grafana/field.ts'
import type { Panel } from '../../../../views/metrics/grafana/panel.ts'
import { classes, Mark } from '../../../design/index.ts'
import { thresholdColourToMeaning } from './colours.ts'
import styles from './dashboards.module.css'
import type { PanelSeries } from './use-panel-data.ts'

/** A number for each series: as text, on a dial, or as a bar. */
export function Numbers({ panel, series }: { panel: Panel; series: readonly PanelSeries[] }) {
  const hasNames = series.length > 1 || /name/.test(String(panel.options['textMode'] ?? ''))
  const values = series.map((one) => ({ one, value: reduceValues(panel.calc, one.values) }))
  const top = Math.max(1e-9, ...values.map(({ value }) => value ?? 0))
  return (
    <ul className={classes(styles.numbers, panel.kind === 'bargauge' && styles.bars)}>
      {values.map(({ one, value }, i) => {
        const { text, colour } = displayFieldValue(one.field, value)
        const meaning = thresholdColourToMeaning(colour)
        const { min = 0, max = panel.kind === 'gauge' ? 100 : top } = one.field
        const share = value === null ? 0 : Math.max(0, Math.min(1, (value - min) / (max - min || 1)))
        return (
          <li key={`${one.query} ${one.name} ${i}`} data-meaning={meaning ?? undefined}>
            {hasNames && (
              <span className={styles.name} title={one.name}>
                {one.name}
              </span>
            )}
            {panel.kind === 'gauge' && <Dial share={share} />}
            <b>
              {meaning !== null && <Mark meaning={meaning} />}
              {text}
            </b>
            {panel.kind === 'bargauge' && (
              <i className={styles.track}>
                <i style={{ width: `${share * 100}%` }} />
              </i>
            )}
            {panel.kind === 'stat' && panel.options['graphMode'] !== 'none' && <Spark values={one.values} />}
          </li>
        )
      })}
    </ul>
  )
}

/** The length of a half circle with the radius 40. */
const ARC = Math.PI * 40

function Dial({ share }: { share: number }) {
  return (
    <svg className={styles.dial} viewBox="0 0 100 54" aria-hidden="true">
      <path d="M10 50a40 40 0 0 1 80 0" className={styles.dialTrack} />
      <path d="M10 50a40 40 0 0 1 80 0" strokeDasharray={`${share * ARC} ${ARC}`} />
    </svg>
  )
}

/** How a number came about. */
function Spark({ values }: { values: readonly (number | null)[] }) {
  const known = values.flatMap((value, i) => (value !== null && Number.isFinite(value) ? [{ i, value }] : []))
  if (known.length < 2) return null
  const [low, high] = [Math.min(...known.map(({ value }) => value)), Math.max(...known.map(({ value }) => value))]
  const points = known.map(
    ({ i, value }) =>
      `${((i / (values.length - 1)) * 100).toFixed(1)},${(19 - ((value - low) / (high - low || 1)) * 18).toFixed(1)}`,
  )
  return (
    <svg className={styles.spark} viewBox="0 0 100 20" preserveAspectRatio="none" aria-hidden="true">
      <polyline points={points.join(' ')} />
    </svg>
  )
}
