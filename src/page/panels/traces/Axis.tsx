import { memo, useRef } from 'react'
import type { Ns } from '../../../lib/time.ts'
import { faultText, scopeText, type FaultsView, type Stretch, type TimeRange } from '../../../views/reducers/index.ts'
import { useSize } from '../parts/use-size.ts'
import { tickText } from '../timebar/draw-axis.ts'
import { ticks } from '../timebar/scale.ts'
import { useRange, type Times } from './times.ts'
import styles from './TracesPanel.module.css'

/** The minimum distance (px) between two times on the axis. */
const TICK_PX = 64

/** The axis above the bars. */
export const Axis = memo(function Axis({ times }: { times: Times }) {
  const range = useRange(times)
  const track = useRef<HTMLDivElement>(null)
  const { width } = useSize(track)
  const { step, at } = ticks(range, Math.max(1, width / TICK_PX))
  const last = range.to - (TICK_PX / Math.max(width, TICK_PX)) * (range.to - range.from)
  return (
    <div className={styles.axis} aria-hidden="true">
      <span />
      <div ref={track} className={styles.ticks}>
        {at
          .filter((t) => t <= last)
          .map((t, place) => (
            <span key={place} style={{ left: placed({ from: t, to: t }, range).left }}>
              {tickText(t, step, range)}
            </span>
          ))}
      </div>
      <span />
    </div>
  )
})

/** The background of the bars: active faults, and the lines of the axis. */
export function Background({ times, faults, now }: { times: Times; faults: FaultsView; now: Ns }) {
  const range = useRange(times)
  const active = faults.all.filter(
    ({ armedAt, clearedAt }) => armedAt <= Math.min(now, range.to) && (clearedAt ?? Infinity) >= range.from,
  )
  return (
    <div className={styles.background} aria-hidden="true">
      <span />
      <div className={styles.bands}>
        {active.map(({ id, armedSeq, armedAt, clearedAt, spec, scope }) => (
          <i
            key={`${id} ${armedSeq}`}
            className={styles.band}
            style={placed({ from: armedAt, to: Math.min(clearedAt ?? now, now) }, range)}
            title={`${faultText(spec)} on ${scopeText(scope, spec.type)}`}
          />
        ))}
        {now < range.to && now > range.from && (
          <i className={styles.now} style={{ left: placed({ from: now, to: now }, range).left }} />
        )}
      </div>
      <span />
    </div>
  )
}

/** Returns the position of a time range on the axis. */
function placed({ from, to }: Stretch, range: TimeRange): { left: string; width: string } {
  const share = (t: Ns) => Math.max(0, Math.min(1, (t - range.from) / (range.to - range.from)))
  return { left: `${(share(from) * 100).toFixed(3)}%`, width: `${((share(to) - share(from)) * 100).toFixed(3)}%` }
}
