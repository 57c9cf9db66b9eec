import type { LessonSummary } from '../../../../contract/school-teach.ts'
import { plural } from '../../../../lib/plural.ts'
import { ColumnHeads } from '../../../design/ColumnHeads.tsx'
import { Badge } from '../../../design/index.ts'
import { Card } from '../../staff/controls.tsx'
import { Histogram } from '../Histogram.tsx'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { useParts } from '../use-parts.ts'
import { joinWithDots, roundToHundredths, shareText } from '../../staff/format-text.ts'
import type { Open } from './Attention.tsx'
import styles from './overview.module.css'

const COUNTS = { full: 'Full points', late: 'Late', missing: 'Missing', excused: 'Excused' } as const

/** Each lesson's distribution and counts. */
export function LessonTable({ onOpen }: { onOpen: Open }) {
  const parts = useParts()
  return (
    <Card title="Lessons">
      <table className={styles.lessons}>
        <ColumnHeads titles={['Lesson', 'Grades, 0 to 100%', 'Graded', 'Median', ...Object.values(COUNTS)]} />
        {parts.map(({ id, title, lessons }) => (
          <tbody key={id}>
            {parts.length > 1 && (
              <tr>
                <th scope="rowgroup" colSpan={8} className={styles.part}>
                  {title}
                </th>
              </tr>
            )}
            {lessons.map((summary) => (
              <Row key={summary.lesson} summary={summary} onOpen={onOpen} />
            ))}
          </tbody>
        ))}
      </table>
    </Card>
  )
}

function Row({ summary, onOpen }: { summary: LessonSummary; onOpen: Open }) {
  const { lesson, title, pointsMax, opens, due, grades, waiting, outdated } = summary
  const { learners } = useClass().overview
  return (
    <tr>
      <th scope="row">
        <button type="button" className={common.link} onClick={() => onOpen(lesson)}>
          {title}
        </button>{' '}
        {waiting > 0 && <Badge>{waiting} waiting</Badge>}{' '}
        {outdated > 0 && <Badge meaning="degraded">{outdated} to regrade</Badge>}
        <p className={common.soft}>
          {joinWithDots(
            plural(roundToHundredths(pointsMax), 'point'),
            opens !== null && grades.count === 0 && `opens ${timeText(opens)}`,
            due !== null && `due ${timeText(due)}`,
          )}
        </p>
      </th>
      <td>{grades.count > 0 && <Histogram grades={grades} isSmall />}</td>
      <td data-label="Graded">
        {grades.count} <span className={styles.faint}>of {learners}</span>
      </td>
      <td data-label="Median">{shareText(grades.median)}</td>
      {(Object.keys(COUNTS) as (keyof typeof COUNTS)[]).map((key) => (
        <td key={key} data-label={COUNTS[key]} className={summary[key] === 0 ? styles.none : undefined}>
          {summary[key]}
        </td>
      ))}
    </tr>
  )
}
