import { useEffect } from 'react'
import { Link } from 'wouter'
import type { Lesson } from '../../../../contract/lesson.ts'
import type { OfficialSitting } from '../../../../contract/school-exams.ts'
import type { LessonStanding } from '../../../../contract/school.ts'
import type { Moment } from '../../../../contract/sitting.ts'
import { minutesText } from '../../../../course/sitting/action-text.ts'
import { useAppStores } from '../../../stores/index.ts'
import { Skills, Verdict } from '../../scoring/Marks.tsx'
import sitting from '../../scoring/sitting.module.css'
import { gradeText } from '../learner/grade-text.ts'
import { Problem, Section } from '../parts.tsx'
import { timeText } from '../teach/times.ts'
import { useResource } from '../use-school.ts'
import styles from './exams.module.css'
import { ENDINGS, outcomeText } from './words.ts'

interface Props {
  lesson: Lesson
  classId: string
  /** The newest first. None is running. */
  sittings: readonly OfficialSitting[]
}

/** The school's result of the last sitting, and a line for each earlier one. */
export function OfficialResult({ lesson, classId, sittings }: Props) {
  const { examSeat } = useAppStores()
  const [last, ...earlier] = sittings
  const { result, problem, ending } = last!
  useEffect(() => {
    if (result) void examSeat(lesson, classId).then((seat) => seat.note(result))
  }, [examSeat, lesson, classId, result])
  return (
    <>
      <Section title="Official result">
        <Decision lesson={lesson} classId={classId} />
        {ending !== null && ending !== 'handed-in' && <p>{ENDINGS[ending]}</p>}
        {result !== null ? (
          <div className={`${sitting.result} ${styles.result}`}>
            <Verdict result={result} />
            {result.passed && (
              <p>
                <Link href={`/school/certificates/${classId}`}>Your signed certificates</Link>
              </p>
            )}
            <Skills result={result} tasks={[]} Moment={MomentText} />
          </div>
        ) : problem !== '' ? (
          <Problem text={`The sitting could not be graded: ${problem.replace(/\.$/, '')}. Tell your instructor.`} />
        ) : (
          <p role="status">
            The school has your sitting, and is replaying it to grade it. That can take a few minutes. You can close
            this page and come back.
          </p>
        )}
      </Section>
      {earlier.length > 0 && (
        <Section title="Earlier sittings">
          {earlier.map((one) => (
            <p key={one.id}>
              {timeText(one.begun)}: {outcomeText(one)}
            </p>
          ))}
        </Section>
      )}
    </>
  )
}

/** What an instructor has decided counts instead of the sitting's own result. */
function Decision({ lesson, classId }: Pick<Props, 'lesson' | 'classId'>) {
  const { data } = useResource<LessonStanding[]>(`/api/classes/${classId}/standings`)
  const standing = data?.find((one) => one.lesson === lesson.id)
  if (!standing?.isOverridden && !standing?.isExcused) return null
  return (
    <p>
      Your instructor has replaced this result. <Link href={`/school/grades/${classId}`}>Your grade</Link>:{' '}
      {gradeText(standing).toLowerCase()}.
    </p>
  )
}

const MomentText = ({ moment: { t, words } }: { moment: Moment }) => (
  <p className={styles.moment}>
    <time>{minutesText(t)}</time> <span>{words}</span>
  </p>
)
