import { useLayoutEffect, useRef } from 'react'
import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { moneyText } from '../../../views/cost/index.ts'
import { getSeriesColour, getSeriesDash, CHART_COLOURS, type ChartColours } from '../charts/plot.ts'
import { Swatch } from '../charts/Legend.tsx'
import { useColours } from '../parts/colours.ts'
import { useSize } from '../parts/use-size.ts'
import styles from './cost.module.css'

const HEIGHT = 150
const FONT_PX = 11
const [FUNCTIONS, CONTAINERS] = [0, 1]

interface Points {
  /** Requests per second, and what a month costs at each. */
  loads: readonly number[]
  functions: readonly number[]
  containers: readonly number[]
  /** The load of the run, and the one from which on containers are cheaper. */
  here: number
  crossing: number | null
}

/** What a month costs at each load. The text above it says the same. */
export function LoadChart(points: Points) {
  const frame = useRef<HTMLDivElement>(null)
  const { width } = useSize(frame)
  const colours = useColours(CHART_COLOURS)
  const latest = useRef(points)
  latest.current = points
  useLayoutEffect(() => {
    if (width === 0) return
    const { loads, functions, containers } = latest.current
    const plot = new uPlot(
      optionsOf(width, colours, latest),
      [[...loads], [...functions], [...containers]],
      frame.current!,
    )
    return () => plot.destroy()
  }, [width, colours, points.loads])
  return (
    <div aria-hidden="true">
      <div ref={frame} className={styles.chart} style={{ height: HEIGHT }} />
      <p className={styles.legend}>
        <span>
          <Swatch of={FUNCTIONS} />
          functions
        </span>
        <span>
          <Swatch of={CONTAINERS} />
          containers
        </span>
        <span>a month, by requests per second</span>
      </p>
    </div>
  )
}

function optionsOf(width: number, colours: ChartColours, points: { current: Points }): uPlot.Options {
  const font = `${FONT_PX}px ${colours.font}`
  const axis = { stroke: colours.faint, font, ticks: { show: false }, grid: { stroke: colours.line, width: 1 } }
  const line = (ink: number): uPlot.Series => ({
    stroke: getSeriesColour(colours, ink),
    width: 2,
    dash: [...getSeriesDash(ink)],
    points: { show: false },
  })
  return {
    width,
    height: HEIGHT,
    padding: [14, 8, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    select: { show: false, left: 0, top: 0, width: 0, height: 0 },
    scales: {
      x: { time: false, range: (_plot, min, max) => [min, max] },
      y: { range: (_plot, _min, max) => [0, max * 1.05] },
    },
    axes: [
      {
        ...axis,
        size: FONT_PX + 8,
        gap: 3,
        values: (_plot, splits) => splits.map((load) => String(Number(load.toPrecision(3)))),
      },
      {
        ...axis,
        gap: 4,
        size: (_plot, values) => 12 + Math.max(...(values ?? ['']).map((text) => String(text).length)) * 6.4,
        values: (_plot, splits) => splits.map(moneyText),
      },
    ],
    series: [{}, line(FUNCTIONS), { ...line(CONTAINERS), paths: uPlot.paths.stepped!({ align: 1 }) }],
    hooks: {
      draw: [
        (plot) => {
          drawMarks(plot, colours, points.current)
        },
      ],
    },
  }
}

/** The load of the run as a line, and the point where the two cross. */
function drawMarks(plot: uPlot, colours: ChartColours, { here, crossing, loads, containers }: Points): void {
  const {
    ctx,
    bbox: { left, top, width, height },
  } = plot
  const scale = devicePixelRatio || 1
  const xOf = (load: number) => plot.valToPos(load, 'x', true)
  ctx.save()
  ctx.font = `${FONT_PX * scale}px ${colours.font}`
  ctx.textBaseline = 'bottom'
  const label = (text: string, x: number) => {
    const half = ctx.measureText(text).width / 2
    ctx.textAlign = 'center'
    ctx.fillText(text, Math.max(left + half, Math.min(left + width - half, x)), top - 2 * scale)
  }
  ctx.strokeStyle = ctx.fillStyle = colours.soft
  ctx.lineWidth = scale
  ctx.setLineDash([3 * scale, 3 * scale])
  ctx.beginPath()
  ctx.moveTo(xOf(here), top)
  ctx.lineTo(xOf(here), top + height)
  ctx.stroke()
  label('this run', xOf(here))
  if (crossing !== null && crossing > 0) {
    const at = loads.findIndex((load) => load >= crossing)
    const y = plot.valToPos(containers[at] ?? 0, 'y', true)
    ctx.setLineDash([])
    ctx.lineWidth = 2 * scale
    ctx.strokeStyle = colours.strong
    ctx.beginPath()
    ctx.arc(xOf(crossing), y, 5 * scale, 0, 2 * Math.PI)
    ctx.stroke()
  }
  ctx.restore()
}
