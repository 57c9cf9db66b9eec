import type { StepTime } from '../../../../contract/school-teach.ts'
import { ColumnHeads } from '../../../design/ColumnHeads.tsx'
import { Problem } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { Topic } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import styles from './lesson.module.css'

const lengthText = (seconds: number | null): string =>
  seconds === null ? '–' : seconds < 90 ? `${Math.round(seconds)} s` : `${Math.round(seconds / 60)} min`

/** [SC90] How long each step of a lesson takes this class, and where its learners stop. */
export function StepTimes({ lesson, minutes }: { lesson: string; minutes: number }) {
  const { data: steps, problem } = useResource<StepTime[]>(`${useClass().path}/step-times/${lesson}`)
  if (steps?.length === 0) return null
  const isMeasured = steps?.some(({ done, stopped }) => done + stopped > 0)
  return (
    <Topic title="Steps">
      <Problem text={problem} />
      {steps && (
        <p className={common.soft}>
          The lesson’s estimate is {minutes} minutes.{' '}
          {isMeasured
            ? 'Times are medians of working time, including the reading before a step.'
            : 'Real times appear here once learners have worked on it.'}
        </p>
      )}
      {isMeasured && (
        <table className={styles.changes}>
          <ColumnHeads titles={['Step', 'Done', 'Time', 'Stopped here']} />
          <tbody>
            {steps!.map(({ id, title, done, seconds, stopped }) => (
              <tr key={id}>
                <th scope="row">{title}</th>
                <td>{done}</td>
                <td>{lengthText(seconds)}</td>
                <td>{stopped}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </Topic>
  )
}
