import { Link } from 'wouter'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import { useChecks, useLesson } from '../../lab/index.ts'
import { useProgress } from '../../shared/hooks.tsx'
import { awaitsRelease, canImprove } from '../stores/standings.ts'
import { useCurrentClass } from '../use-school.ts'
import { ClassChoice } from '../ClassChoice.tsx'
import { gradeText, rulesText } from '../grade-text.ts'
import styles from './learner.module.css'
import { handsInByItself } from './use-hand-in.ts'
import { useIsOwnLesson, useStanding, useStandings } from './use-standings.ts'

const stateText = (standing: OwnStanding): string =>
  standing.waiting > 0 || standing.doubt !== ''
    ? 'handed in, waiting for its grade'
    : standing.points === null && !standing.isExcused && !awaitsRelease(standing)
      ? 'not handed in'
      : gradeText(standing).toLowerCase()

/** [SC15] The lesson's grade and rules in the present class, always in view below its text. */
export function LessonRules() {
  const { id, sitting } = useLesson()
  const present = useCurrentClass()
  const standing = useStanding(id)
  const { problem } = useStandings()
  const wasChecked = useProgress(({ byLesson }) => Boolean(byLesson[id]?.total))
  const isBeforeCheck = useChecks(({ status }) => status === 'idle') && !wasChecked && !sitting
  if (!useIsOwnLesson()) return null
  return (
    <section className={styles.rules} aria-label="Your grade and deadline">
      {present === undefined ? (
        <ClassChoice />
      ) : (
        <p>
          <Link href={`/school/grades/${present.id}`}>{present.name}</Link>
          {standing && (
            <>
              : <b>{standing.isSitting ? 'your exam is running' : stateText(standing)}.</b>{' '}
              {standing.regrade && `${standing.regrade.text} `}
              {standing.isSitting ? 'The timer is still running.' : rulesText(standing)}
              {isBeforeCheck &&
                canImprove(standing) &&
                handsInByItself(present, standing) &&
                ' Work that passes Check is handed in automatically.'}
            </>
          )}
          {!standing && (problem === '' ? '.' : `: your grade and deadline could not be loaded. ${problem}`)}
          {isBeforeCheck && ' Check shows your result and files to your instructors.'}
        </p>
      )}
    </section>
  )
}
