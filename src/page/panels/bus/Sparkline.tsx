import type { Ns } from '../../../lib/time.ts'
import { firstFrom, type Point } from '../../../views/reducers/index.ts'
import styles from './BusPanel.module.css'

const WIDTH = 96
const HEIGHT = 18
/** The maximum number of steps to draw. More could not be told apart in so little space. */
const MAX_STEPS = 200

/** A number over virtual time, from the start of the run to the moment in view. Nothing if it was always 0. */
export function Sparkline({ series, now, label }: { series: readonly Point[]; now: Ns; label: string }) {
  const known = series.slice(
    0,
    firstFrom(series.length, (i) => series[i]!.t, now + 1),
  )
  const every = Math.ceil(known.length / MAX_STEPS)
  const shown = known.filter((_, i) => i % every === 0 || i === known.length - 1)
  const most = Math.max(0, ...shown.map(({ n }) => n))
  if (most === 0) return null
  const x = (t: Ns) => (now === 0 ? 0 : (t / now) * WIDTH)
  const y = (n: number) => HEIGHT - 1 - (n / most) * (HEIGHT - 2)
  let path = `M0 ${y(0)}`
  for (const { t, n } of shown) path += `H${x(t).toFixed(1)}V${y(n).toFixed(1)}`
  return (
    <svg className={styles.spark} width={WIDTH} height={HEIGHT} role="img" aria-label={`${label}, at most ${most}`}>
      <path d={`${path}H${WIDTH}`} />
    </svg>
  )
}
