import { Hourglass } from 'lucide-react'
import { useState, type KeyboardEvent } from 'react'
import type { PlaceInTotal } from '../../../../contract/scheme.ts'
import type { Cell, GradePage, LessonSummary, Person } from '../../../../contract/school-teach.ts'
import { plural } from '../../../../lib/plural.ts'
import { Badge, Mark } from '../../../design/index.ts'
import { joinWithDots, roundToHundredths } from '../../staff/format-text.ts'
import styles from './grades.module.css'

interface GradeTableProps extends Pick<GradePage, 'rows'> {
  lessons: LessonSummary[]
  onOpen(lesson: string, learner?: Person): void
}

/** In rows and columns. */
const MOVES: Record<string, [number, number]> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-10, 0],
  PageDown: [10, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
}

const within = (index: number, last: number): number => Math.max(0, Math.min(index, last))

/** Learners by lessons. The table is one stop for the Tab key, and the arrow keys move within it. */
export function GradeTable({ rows, lessons, onOpen }: GradeTableProps) {
  const [focused, setFocused] = useState<[number, number]>([1, 0])
  // Row 0 has the headings.
  const place = (row: number, column: number) => `${within(row, rows.length)} ${within(column, lessons.length - 1)}`
  const buttonAt = (row: number, column: number) => ({
    'data-place': place(row, column),
    tabIndex: place(row, column) === place(...focused) ? 0 : -1,
    onFocus: () => setFocused([row, column]),
  })
  const move = (event: KeyboardEvent) => {
    const [down, right] = MOVES[event.key] ?? []
    if (down === undefined || right === undefined || event.altKey || event.metaKey) return
    event.preventDefault()
    const next = place(focused[0] + down, focused[1] + right)
    event.currentTarget.querySelector<HTMLElement>(`[data-place="${next}"]`)?.focus()
  }
  return (
    <div className={styles.scroller}>
      <table role="grid" aria-label="Grades" className={styles.table} onKeyDown={move}>
        <thead>
          <tr>
            <th scope="col">Learner</th>
            <th scope="col" className={styles.total}>
              Total
            </th>
            {lessons.map(({ lesson, title, pointsMax, isRetired }, column) => (
              <th key={lesson} scope="col">
                <button type="button" {...buttonAt(0, column)} onClick={() => onOpen(lesson)}>
                  {title}
                  <small>
                    {joinWithDots(plural(roundToHundredths(pointsMax), 'point'), isRetired && 'left the course')}
                  </small>
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, name, entry, deleted, cells, total, outOf, lessons: places }, i) => (
            <tr key={id}>
              <th scope="row">
                <span>{name}</span> {entry?.studentNumber && <small>{entry.studentNumber}</small>}{' '}
                {deleted !== null && <Badge>Account deleted</Badge>}
              </th>
              <td className={styles.total}>
                {total === 0 && outOf === 0 ? (
                  <small role="img" aria-label="No total yet">
                    –
                  </small>
                ) : (
                  <>
                    <b>{total}</b> <small>of {outOf}</small>
                  </>
                )}
              </td>
              {lessons.map(({ lesson, due }, column) => (
                <td key={lesson}>
                  <button type="button" {...buttonAt(i + 1, column)} onClick={() => onOpen(lesson, { id, name })}>
                    <CellText cell={cells[lesson]} place={places[lesson]} hasDeadline={due !== null} />
                  </button>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

/** Why a grade is not simply part of the total. */
const PLACES: Partial<Record<PlaceInTotal, string>> = {
  bonus: 'bonus',
  dropped: 'dropped',
  practice: 'not counted',
  'not-due': 'not due',
  held: 'held back',
  pending: 'to mark',
}

interface CellProps {
  cell: Cell | undefined
  place: PlaceInTotal | undefined
  hasDeadline: boolean
}

function CellText({ cell, place, hasDeadline }: CellProps) {
  if (cell === undefined && hasDeadline && (place === 'counted' || place === 'dropped'))
    return <small>{place === 'counted' ? 'Missing' : 'Missing, dropped'}</small>
  if (cell === undefined)
    return (
      <small role="img" aria-label="Nothing yet">
        –
      </small>
    )
  const { points, pointsMax, isLate, isExcused, isOverridden, isUnmarked, passes, waiting, doubt } = cell
  const hourglass = waiting > 0 && <Hourglass aria-hidden="true" />
  if (isExcused) return <small>Excused</small>
  if (doubt !== '')
    return (
      <>
        <Mark meaning="failed" />
        <small>In doubt</small>
      </>
    )
  if (points === null)
    return (
      <>
        {hourglass || <Mark meaning={passes ? 'degraded' : 'failed'} />}
        <small>{waiting > 0 ? 'Waiting' : passes ? 'Not handed in' : 'Checks fail'}</small>
      </>
    )
  const notes = [
    `of ${roundToHundredths(pointsMax)}`,
    isOverridden ? 'override' : isLate && 'late',
    waiting > 0 && 'more waiting',
    isUnmarked && place !== 'pending' && PLACES.pending,
    place && PLACES[place],
  ]
  return (
    <>
      {hourglass || <Mark meaning={points >= pointsMax ? 'healthy' : 'degraded'} />}
      <span>
        {roundToHundredths(points)} <small>{notes.filter(Boolean).join(', ')}</small>
      </span>
    </>
  )
}
