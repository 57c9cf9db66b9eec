import type { ReactNode } from 'react'
import type { DrawingOf, DrawnCall, Level, Ms } from '../../../contract/figure.ts'
import { groupBy } from '../../../lib/group-by.ts'
import { listBins, listLevels, timeText } from '../../../views/figures/describe.ts'
import { tickText, unitOf, WIDTH, type Scales } from './scales.ts'
import { AXIS_HEIGHT, Marks, placeMarks, TimeAxis, toXOf, type ToX } from './TimeAxis.tsx'
import styles from './Figure.module.css'

type Charted = DrawingOf<'calls' | 'calls in progress' | 'response times' | 'backlog'>

const LEFT = 28
const TITLE = 18
/** Room for the label of the highest value. */
const HEADROOM = 14
const PLOT = 88

interface Plot {
  x: ToX
  y(value: number): number
}

/** A chart over time. */
export function layOutChart(drawing: Charted, scales: Scales): { height: number; shapes: ReactNode } {
  const x = toXOf(scales.time, LEFT)
  const marks = placeMarks(drawing, x)
  const bottom = TITLE + marks.height + HEADROOM + PLOT
  const plot: Plot = { x, y: (value) => bottom - (value / scales.value.most) * PLOT }
  const unit = drawing.is === 'response times' ? unitOf(scales.value).ms : 1
  const shapes = (
    <>
      <text y={11}>{titleOf(drawing, scales)}</text>
      <Marks marks={marks.placed} x={x} top={TITLE} bottom={bottom} />
      {scales.value.ticks.map((value) => (
        <g key={value} transform={`translate(0 ${plot.y(value)})`}>
          <path className={styles.grid} d={`M${LEFT} 0H${x(scales.time.most)}`} />
          <text x={LEFT - 7} y={4} textAnchor="end">
            {tickText(value / unit)}
          </text>
        </g>
      ))}
      <TimeAxis axis={scales.time} x={x} y={bottom} />
      {drawing.is === 'calls' ? (
        <Bars calls={drawing.calls} bin={scales.bin} {...plot} />
      ) : drawing.is === 'response times' ? (
        <Dots calls={drawing.calls} {...plot} />
      ) : (
        <Steps levels={listLevels(drawing as DrawingOf<'backlog'>)} end={scales.time.most} {...plot} />
      )}
    </>
  )
  return { height: bottom + AXIS_HEIGHT, shapes }
}

function titleOf(drawing: Charted, { bin, value }: Scales): string {
  if (drawing.is === 'backlog') return `Unsettled messages in ${drawing.channel}`
  if (drawing.is === 'calls') return `Calls to ${drawing.service} per ${timeText(bin)}`
  if (drawing.is === 'calls in progress') return `Calls in progress at ${drawing.service}`
  return `Response time of ${drawing.service} (${unitOf(value).name})`
}

/** More labels than this would hide the shape. */
const MAX_LABELS = 6

const STACKED = ['ok', 'unfinished', 'failed'] as const

function Bars({ calls, bin, x, y }: Plot & { calls: DrawnCall[]; bin: Ms }) {
  const bins = listBins(calls, bin)
  const width = x(bin) - x(0) - 1
  const highest = bins.reduce((most, one) => (one.calls.length > most.calls.length ? one : most), bins[0]!)
  const typical = calls.length / bins.length
  return bins.map((one) => {
    const all = one.calls.length
    let below = 0
    const left = x(one.at) + 0.5
    return (
      <g key={one.at}>
        {STACKED.map((is) => {
          const base = y(below)
          below += one.calls.filter((call) => call.is === is).length
          return <rect key={is} className={styles[is]} x={left} y={y(below)} width={width} height={base - y(below)} />
        })}
        {all > 1 && (bins.length <= MAX_LABELS || (one === highest && all > 2 * typical)) && (
          <text className={styles.value} x={left + width / 2} y={y(all) - 4} textAnchor="middle">
            {all}
          </text>
        )}
      </g>
    )
  })
}

/** Calls that would hide each other share a dot. From three on, it says how many they are. */
function Dots({ calls, x, y }: Plot & { calls: DrawnCall[] }) {
  const spots = groupBy(
    calls,
    ({ start, end, is }) => `${Math.round(x(start) / 3)} ${Math.round(y(end - start) / 3)} ${is}`,
  )
  return [...spots].map(([key, [call, ...more]]) => {
    const { start, end, is } = call!
    const isAtEdge = x(start) > WIDTH - 40
    return (
      <g key={key} transform={`translate(${x(start)} ${y(end - start)})`}>
        {is === 'failed' ? (
          <path className={styles.cross} d="M-3-3l6 6m0-6l-6 6" />
        ) : (
          <circle className={styles[is]} r={3} />
        )}
        {more.length > 1 && (
          <text className={styles.value} x={isAtEdge ? -6 : 6} y={-4} textAnchor={isAtEdge ? 'end' : 'start'}>
            × {more.length + 1}
          </text>
        )}
      </g>
    )
  })
}

/** A level needs this many px for a label. */
const PLATEAU = 24

function Steps({ levels, end, x, y }: Plot & { levels: Level[]; end: Ms }) {
  const line = `M${x(0)} ${y(0)}${levels.map(([at, count]) => `H${x(at)}V${y(count)}`).join('')}H${x(end)}`
  const stretches = levels.map(([at, count], i) => ({ count, left: x(at), right: x(levels[i + 1]?.[0] ?? end) }))
  const wide = stretches.filter(({ count, left, right }) => count > 0 && right - left >= PLATEAU)
  const peak = stretches.reduce((most, one) => (one.count > most.count ? one : most))
  const labelled = wide.length > 0 && wide.length <= MAX_LABELS ? wide : [peak]
  return (
    <>
      <path className={styles.area} d={`${line}V${y(0)}Z`} />
      <path className={styles.line} d={line} />
      {labelled.map(({ count, left, right }) => (
        <text key={left} className={styles.value} x={(left + right) / 2} y={y(count) - 4} textAnchor="middle">
          {count}
        </text>
      ))}
    </>
  )
}
