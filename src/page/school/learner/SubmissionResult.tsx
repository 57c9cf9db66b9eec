import { isFailure } from '../../../contract/check-outcome.ts'
import type { OfficialResult, Submission } from '../../../contract/school.ts'
import { Badge, InlineCode } from '../../design/index.ts'
import { CheckPoints } from './CheckPoints.tsx'
import { pointsText, timeText } from '../grade-text.ts'
import { uncountedText } from '../uncounted-text.ts'
import styles from './learner.module.css'

/** A check's failure on its first seed stands for the others. Checks that fail for the same reason are shown together. */
function failuresOf({ checks }: OfficialResult): { titles: string[]; message: string; hint: string }[] {
  const failed = checks.filter(isFailure)
  const first = [...Map.groupBy(failed, ({ title, hint }) => `${title}\n${hint}`).values()].map((runs) => runs[0]!)
  return [...Map.groupBy(first, ({ message, hint }) => `${message}\n${hint}`).values()].map((same) => ({
    ...same[0]!,
    titles: same.map(({ title }) => title),
  }))
}

/** [SC6] A result from when the lesson had another maximum keeps its share. */
const worthOf = ({ points, pointsMax }: OfficialResult, most: number): number =>
  pointsMax === 0 ? 0 : (points * most) / pointsMax

function Outcome({ result, pointsMax }: { result: OfficialResult | null; pointsMax: number | undefined }) {
  if (result === null) return <Badge>Waiting for its grade</Badge>
  if (result.isUngraded) return <Badge meaning="degraded">Not graded</Badge>
  if (result.isHeld) return <Badge>Result held back</Badge>
  const hasPassed = result.passed ?? (result.problem === '' && failuresOf(result).length === 0)
  const most = pointsMax ?? result.pointsMax
  return (
    <>
      <Badge meaning={hasPassed ? 'healthy' : 'failed'}>{hasPassed ? 'Passed' : 'Not passed'}</Badge>
      <b>{pointsText(worthOf(result, most), most)}</b>
    </>
  )
}

interface Props {
  submission: Submission
  counts?: boolean
  /** The lesson's present maximum. */
  pointsMax?: number | undefined
}

/** [SC15] A submission's official result, with its failed checks and their hints. */
export function SubmissionResult({ submission: { at, result }, counts, pointsMax }: Props) {
  const failures = result === null ? [] : failuresOf(result)
  return (
    <>
      <p className={styles.row} role="status">
        <Outcome result={result} pointsMax={pointsMax} />
        <span className={styles.soft}>
          Handed in {timeText(at)}.{counts && ' This one counts.'}
        </span>
      </p>
      {result !== null && result.points > 0 && pointsMax !== undefined && result.pointsMax !== pointsMax && (
        <p className={styles.soft}>
          This submission got {pointsText(result.points, result.pointsMax)} when it was graded. The lesson’s maximum has
          changed since, so the result was scaled to match.
        </p>
      )}
      {result?.isHeld && result.checks.length > 0 && (
        <p>
          {failures.length === 0
            ? 'Your work passes the checks that you can run.'
            : 'Your work fails some of the checks that you can run.'}{' '}
          The grade, and any further checks, appear when the results are released.
        </p>
      )}
      {result?.uncounted && <p className={styles.warning}>{uncountedText(result.uncounted)}</p>}
      {result?.problem && <Message text={result.problem} />}
      {result?.isUngraded && <p>This does not count as an attempt. Hand in again, or tell your instructor.</p>}
      {/* A task of a drill or an exam can earn a part of its points. */}
      {result !== null && !result.isHeld && result.passed === undefined && <CheckPoints checks={result.checks} />}
      {failures.length > 0 && (
        <ul className={styles.list} aria-label="Failed checks">
          {failures.map(({ titles, message, hint }) => (
            <li key={`${message} ${hint}`}>
              {titles.map((title) => (
                <b key={title}>
                  <InlineCode text={title} />
                </b>
              ))}
              {message && <Message text={message} />}
              {hint && (
                <p>
                  Hint: <InlineCode text={hint} />
                </p>
              )}
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

const Message = ({ text }: { text: string }) => (
  <pre className={styles.message} tabIndex={0}>
    {text}
  </pre>
)
