import { Link } from 'wouter'
import { toDefenceAddress } from '../../../contract/school-defences.ts'
import type { DefenceCandidate, DefenceRoll, Readiness } from '../../../contract/school-defences.ts'
import { MINUTE } from '../../../course/sitting/plan.ts'
import { plural } from '../../../lib/plural.ts'
import { Mark, type Meaning } from '../../design/index.ts'
import { reopeningText } from '../exams/exam-text.ts'
import exams from '../exams/exams.module.css'
import { timeText } from '../staff/times.ts'
import { useClass } from '../staff/use-class.ts'
import styles from './defences.module.css'

const BY_HAND = 'question them yourself and give points under Grades, or excuse them.'

/** Each with what happens then. */
const STATES: Record<Exclude<Readiness, 'used'>, [Meaning, string, string]> = {
  ready: ['healthy', 'Ready', ''],
  drawing: ['degraded', 'Drawing challenges', ''],
  grading: ['degraded', 'Hand-in is being graded', 'Challenges are drawn once it passes.'],
  missing: ['failed', 'Nothing handed in', 'They cannot begin until they hand in work that passes.'],
  failing: ['failed', 'Hand-in fails a check', 'They cannot begin until the hand-in that counts passes its checks.'],
  'too-short': ['failed', 'Too short to defend', `They cannot begin, so ${BY_HAND}`],
  broken: ['failed', 'Drawing challenges failed', `Draw again. If that fails too, ${BY_HAND}`],
  excused: ['healthy', 'Excused', ''],
}

/** [DF22] Whether somebody can begin, and their sittings so far. */
export function CandidateState({ roll, candidate }: { roll: DefenceRoll; candidate: DefenceCandidate }) {
  const { readiness, note, pointsByHand, sittings } = candidate
  const address = toDefenceAddress(useClass().id, roll.lesson)
  const [meaning, title, consequence] = readiness === 'used' || pointsByHand !== null ? [] : STATES[readiness]
  return (
    <div className={styles.state}>
      {pointsByHand !== null && <p>An override under Grades sets the grade to {pointsByHand}.</p>}
      {meaning && (
        <p>
          <Mark meaning={meaning} /> {title}
          {note && `: ${note}`}
        </p>
      )}
      {consequence && <p className={exams.faint}>{consequence}</p>}
      {sittings.map((one) => (
        <div key={one.id}>
          {one.reopened && <p>{reopeningText(one.reopened)}</p>}
          {one.isRunning ? (
            `Running, ${one.answered} of ${one.size} answered, ${plural(Math.ceil(one.left / MINUTE), 'minute')} left`
          ) : (
            <Link href={`${address}/${one.id}`}>
              {one.score === null
                ? 'Being marked'
                : one.score === 'none'
                  ? 'Not marked'
                  : `${one.score} of ${plural(one.size, 'point')}`}
            </Link>
          )}{' '}
          <span className={exams.faint}>Began {timeText(one.begun)}</span>
          <p className={exams.flags}>
            {!one.isRunning && one.answered < one.size && `The time ran out at challenge ${one.answered + 1}. `}
            {one.flags.join(' ')}
          </p>
        </div>
      ))}
    </div>
  )
}
