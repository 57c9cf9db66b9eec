import type { ReactNode } from 'react'
import type { Arrow, DrawingOf, Ms, TimeMark } from '../../../contract/figure.ts'
import { arrowLabel, timeText } from '../../../views/figures/describe.ts'
import { listParticipants } from '../../../views/figures/participants.ts'
import { whoText } from '../../../views/reducers/units.ts'
import { fit, LETTER, WIDTH } from './scales.ts'
import styles from './Figure.module.css'

/** The column of times. */
const GUTTER = 50
const MARGIN = 30
const HEAD = 24
const ROW = 24

type Row = { at: Ms } & ({ arrow: Arrow } | { mark: TimeMark })

/** A sequence diagram, with the time of each arrow beside it. */
export function layOutSequence({ arrows, marks, length }: DrawingOf<'sequence'>): {
  height: number
  shapes: ReactNode
} {
  const names = listParticipants(arrows)
  const gap = (WIDTH - GUTTER - 2 * MARGIN) / Math.max(1, names.length - 1)
  const x = (name: string): number => GUTTER + MARGIN + names.indexOf(name) * gap
  const rows: Row[] = [
    ...marks.flatMap((mark) => listMoments(mark, length)).map((mark) => ({ at: mark.at, mark })),
    ...arrows.map((arrow) => ({ at: arrow.at, arrow })),
  ].sort((a, b) => a.at - b.at)
  const height = HEAD + rows.length * ROW + 8
  const shapes = (
    <>
      <text y={14}>Time</text>
      {names.map((name) => (
        <g key={name}>
          <text className={styles.name} x={x(name)} y={14} textAnchor="middle">
            {fit(whoText(name), Math.min(gap, 2 * MARGIN + 12))}
          </text>
          <path className={styles.lifeline} d={`M${x(name)} ${HEAD - 3}V${height}`} />
        </g>
      ))}
      {rows.map((row, i) => (
        <g key={i} transform={`translate(0 ${HEAD + (i + 1) * ROW - 4})`}>
          {timeText(row.at) !== (rows[i - 1] && timeText(rows[i - 1]!.at)) && <text y={3}>{timeText(row.at)}</text>}
          {'arrow' in row ? (
            <ArrowShape arrow={row.arrow} from={x(row.arrow.from)} to={x(row.arrow.to)} />
          ) : (
            <Note mark={row.mark} />
          )}
        </g>
      ))}
    </>
  )
  return { height, shapes }
}

/** A fault has a row where it begins, and one where it ends. */
function listMoments(mark: TimeMark, length: Ms): TimeMark[] {
  if (mark.until === undefined) return [mark]
  const cleared = mark.until < length ? [{ ...mark, at: mark.until, label: `cleared: ${mark.label}` }] : []
  return [{ ...mark, label: `injected: ${mark.label}` }, ...cleared]
}

function ArrowShape({ arrow, from, to }: { arrow: Arrow; from: number; to: number }) {
  const way = Math.sign(to - from)
  const label = fit(arrowLabel(arrow), WIDTH - GUTTER)
  const half = (label.length * LETTER) / 2
  const middle = Math.min(Math.max((from + to) / 2, GUTTER + half), WIDTH - half)
  return (
    <g className={styles[arrow.is]}>
      {arrow.is === 'missing' ? (
        <path className={styles.cross} d={`M${to - 4}-4l8 8m0-8l-8 8`} />
      ) : (
        <>
          <path className={styles.shaft} d={`M${from} 0H${to - way * 6}`} />
          <path className={styles.head} d={`M${to} 0l${-way * 7}-3.5v7z`} />
        </>
      )}
      {arrow.is === 'missing' ? (
        <text x={to - way * 9} y={4} textAnchor={way < 0 ? 'start' : 'end'}>
          {label}
        </text>
      ) : (
        <text x={middle} y={-5} textAnchor="middle">
          {label}
        </text>
      )}
    </g>
  )
}

function Note({ mark: { label, isFault } }: { mark: TimeMark }) {
  return (
    <g className={isFault ? styles.fault : styles.event}>
      <rect x={GUTTER} y={-10} width={WIDTH - GUTTER} height={17} rx={3} />
      <text x={(GUTTER + WIDTH) / 2} y={3} textAnchor="middle">
        {fit(label, WIDTH - GUTTER)}
      </text>
    </g>
  )
}
