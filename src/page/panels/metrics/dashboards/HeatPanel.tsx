import { useLayoutEffect, useMemo, useRef } from 'react'
import { buildHeatmap } from '../../../../views/metrics/grafana/heatmap.ts'
import { plainText } from '../../../../views/metrics/units.ts'
import type { TimeRange } from '../../../../views/reducers/index.ts'
import type { Moment } from '../../../workbench/time/moment.ts'
import { prepareCanvas } from '../../parts/canvas.ts'
import { useColours } from '../../parts/colours.ts'
import { useSize } from '../../parts/use-size.ts'
import { tickText } from '../../timebar/draw-axis.ts'
import { ticks } from '../../timebar/scale.ts'
import { useTimeKeys, findTimeIndex } from '../../charts/crosshair.tsx'
import { NoData } from '../../charts/NoData.tsx'
import { TimeTable } from '../../charts/TimeTable.tsx'
import { CHART_COLOURS } from '../../charts/plot.ts'
import type { PanelSeries } from './use-panel-data.ts'

interface HeatProps {
  label: string
  series: readonly PanelSeries[]
  range: TimeRange
  moment: Moment
  height: number
  isTable: boolean
}

const FONT_PX = 10
const FOOT = 16

/** How many values fell where over time: the more, the darker. */
export function HeatPanel(props: HeatProps) {
  const heat = useMemo(() => buildHeatmap(props.series), [props.series])
  if (heat.most > 0) return <Heatmap {...props} {...heat} />
  return <NoData>Nothing was counted in this time range. Send some requests, or zoom out on the time bar.</NoData>
}

function Heatmap({
  label,
  series,
  range,
  moment,
  height,
  isTable,
  buckets,
  counts,
  most,
}: HeatProps & ReturnType<typeof buildHeatmap>) {
  const frame = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const { width } = useSize(frame)
  const colours = useColours(CHART_COLOURS)
  const times = series[0]?.times ?? []
  useLayoutEffect(() => {
    const ctx = width === 0 || canvas.current === null ? null : prepareCanvas(canvas.current, width, height)
    if (ctx === null) return
    ctx.font = `${FONT_PX}px ${colours.font}`
    ctx.textBaseline = 'middle'
    const left = 6 + 6 * Math.max(...buckets.map((name) => name.length))
    const row = (height - FOOT) / buckets.length
    const xOf = (t: number): number => left + ((t - range.from) / (range.to - range.from)) * (width - left)
    const step = (times[1] ?? 0) - (times[0] ?? 0)
    for (const [i, values] of counts.entries()) {
      const top = height - FOOT - (i + 1) * row
      for (const [at, count] of values.entries()) {
        if (count <= 0) continue
        ctx.fillStyle = colours.series1
        ctx.globalAlpha = 0.15 + 0.85 * (count / most)
        ctx.fillRect(
          xOf(times[at]! - step),
          top,
          Math.max(1, xOf(times[at]!) - xOf(times[at]! - step) - 0.5),
          Math.max(1, row - 1),
        )
      }
      ctx.globalAlpha = 1
      ctx.fillStyle = colours.faint
      if (i % Math.ceil(12 / row) === 0) ctx.fillText(buckets[i]!, 0, top + row / 2)
    }
    const marks = ticks(range, Math.max(1, width / 76))
    for (const t of marks.at)
      if (xOf(t) + 24 < width) ctx.fillText(tickText(t, marks.step, range), xOf(t), height - FOOT / 2)
  })
  const keys = useTimeKeys({
    label,
    times,
    moment,
    read: (t) =>
      buckets
        .flatMap((name, i) =>
          (counts[i]![findTimeIndex(times, t)] ?? 0) > 0
            ? [`${plainText(counts[i]![findTimeIndex(times, t)]!)} up to ${name}`]
            : [],
        )
        .join(', ') || 'nothing',
  })
  if (isTable)
    return (
      <TimeTable
        caption={label}
        times={times}
        lines={buckets.map((name, i) => ({ name, values: counts[i]! }))}
        moment={moment}
        formats={[plainText]}
      />
    )
  return (
    <div ref={frame} {...keys}>
      <canvas ref={canvas} style={{ display: 'block', width, height }} />
    </div>
  )
}
