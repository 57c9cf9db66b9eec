import type { Drawing, Ms, TimeMark } from '../../../contract/figure.ts'
import { fit, LETTER, tickText, unitOf, WIDTH, type Axis } from './scales.ts'
import styles from './Figure.module.css'

const RIGHT = WIDTH - 8

/** Where a moment is drawn. */
export type ToX = (at: Ms) => number

export const toXOf =
  ({ most }: Axis, left: number): ToX =>
  (at) =>
    left + (at / most) * (RIGHT - left)

export const AXIS_HEIGHT = 32

export function TimeAxis({ axis, x, y }: { axis: Axis; x: ToX; y: number }) {
  const unit = unitOf(axis)
  return (
    <g transform={`translate(0 ${y})`}>
      <path
        className={styles.axis}
        d={`M${x(0)} 0H${x(axis.most)}${axis.ticks.map((at) => `M${x(at)} 0v4`).join('')}`}
      />
      {axis.ticks.map((at) => (
        <text key={at} x={x(at)} y={16} textAnchor="middle">
          {tickText(at / unit.ms)}
        </text>
      ))}
      <text x={x(axis.most / 2)} y={29} textAnchor="middle">
        Time ({unit.name})
      </text>
    </g>
  )
}

const MARK_ROW = 16

interface PlacedMark extends TimeMark {
  row: number
  left: number
  /** Where the band of a fault ends. */
  right: number
}

/** Gives each label the first row in which it has room. */
export function placeMarks({ marks, length }: Drawing, x: ToX): { placed: PlacedMark[]; height: number } {
  const ends: number[] = []
  const placed = marks.map((mark) => {
    const label = fit(mark.label, WIDTH / 2)
    const width = label.length * LETTER + 8
    const left = x(mark.at) + width > WIDTH ? x(mark.at) - width : x(mark.at)
    const free = ends.findIndex((end) => end <= left)
    const row = free < 0 ? ends.length : free
    const right = mark.until === undefined ? 0 : mark.until < length ? x(mark.until) : RIGHT
    ends[row] = Math.max(left + width, right)
    return { ...mark, label, row, left, right }
  })
  return { placed, height: ends.length * MARK_ROW }
}

/** Draws the labels from `top` on, and the lines and bands down to `bottom`. */
export function Marks({ marks, x, top, bottom }: { marks: PlacedMark[]; x: ToX; top: number; bottom: number }) {
  return marks.map(({ at, until, label, isFault, row, left, right }, i) => {
    const y = top + row * MARK_ROW
    const isBefore = left < x(at)
    // A band behind everything would only hide it.
    const isThroughout = at === 0 && right === RIGHT
    return (
      <g key={i} className={isFault ? styles.fault : styles.event}>
        {until !== undefined && <rect x={x(at)} y={y} width={right - x(at)} height={MARK_ROW - 1} />}
        {until !== undefined && !isThroughout && (
          <rect x={x(at)} y={y} width={right - x(at)} height={bottom - y} opacity={0.45} />
        )}
        {!isThroughout && <path d={`M${x(at)} ${y}V${bottom}`} />}
        <text x={x(at) + (isBefore ? -4 : 4)} y={y + 11} textAnchor={isBefore ? 'end' : 'start'}>
          {label}
        </text>
      </g>
    )
  })
}
