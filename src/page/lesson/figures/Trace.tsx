import type { ReactNode } from 'react'
import { DONE, type DrawingOf, type DrawnCall, type TraceRow } from '../../../contract/figure.ts'
import { durationsText, resultsText } from '../../../views/figures/describe.ts'
import { fit, LETTER, WIDTH, type Scales } from './scales.ts'
import { AXIS_HEIGHT, Marks, placeMarks, TimeAxis, toXOf, type ToX } from './TimeAxis.tsx'
import styles from './Figure.module.css'

const LEFT = 6
const LABEL = 18
const GAP = 4
const BAR = 7
/** Calls that overlap share at most this height. */
const MAX_BARS = 60
const INDENT = 10

/** A waterfall, with each row's name above its bars. */
export function layOutTrace(drawing: DrawingOf<'trace'>, { time }: Scales): { height: number; shapes: ReactNode } {
  const x = toXOf(time, LEFT)
  const { placed, height: top } = placeMarks(drawing, x)
  let y = top
  const drawn = drawing.rows.map((row, i) => {
    const lanes = assignLanes(row.calls)
    const count = Math.max(...lanes) + 1
    const lane = count === 1 ? BAR : Math.min(4, MAX_BARS / count)
    const at = y
    y += LABEL + count * lane + GAP
    return (
      <g key={i} transform={`translate(0 ${at})`}>
        <Label row={row} />
        {row.calls.map((call, j) => (
          <Bar
            key={j}
            call={call}
            x={x}
            y={LABEL + lanes[j]! * lane}
            height={count > 1 && lane >= 3 ? lane - 1 : lane}
          />
        ))}
      </g>
    )
  })
  const shapes = (
    <>
      <Marks marks={placed} x={x} top={0} bottom={y + GAP} />
      {drawn}
      <TimeAxis axis={time} x={x} y={y + GAP} />
    </>
  )
  return { height: y + GAP + AXIS_HEIGHT, shapes }
}

/** Gives each call the first lane that is free when it begins. */
function assignLanes(calls: readonly DrawnCall[]): number[] {
  const ends: number[] = []
  return calls.map(({ start, end }) => {
    const free = ends.findIndex((one) => one <= start)
    const lane = free < 0 ? ends.length : free
    ends[lane] = end
    return lane
  })
}

function Label({ row: { depth, service, name, calls } }: { row: TraceRow }) {
  const left = LEFT + 4 + depth * INDENT
  const count = calls.length > 1 ? ` × ${calls.length}` : ''
  const facts = fit(factsOf(calls), WIDTH * 0.55)
  const room = WIDTH - left - (facts.length + service.length + count.length) * LETTER
  return (
    <>
      <text x={left} y={13}>
        <tspan className={styles.value}>{service}</tspan> {fit(name, room)}
        {count}
      </text>
      <text x={WIDTH - 8} y={13} textAnchor="end">
        {facts}
      </text>
    </>
  )
}

function factsOf(calls: DrawnCall[]): string {
  const { result } = calls[0]!
  if (calls.some((call) => call.result !== result)) return resultsText(calls)
  return result === DONE ? durationsText(calls) : `${result} after ${durationsText(calls)}`
}

function Bar({ call, x, y, height }: { call: DrawnCall; x: ToX; y: number; height: number }) {
  const { start, taken = start, end, is } = call
  // The gap keeps calls apart that follow each other at once.
  const width = Math.max(1.5, x(end) - x(taken) - 1)
  return (
    <>
      {taken > start && <path className={styles.queued} d={`M${x(start)} ${y + height / 2}H${x(taken)}`} />}
      <rect className={styles[is]} x={x(taken)} y={y} width={width} height={height} rx={1} />
    </>
  )
}
