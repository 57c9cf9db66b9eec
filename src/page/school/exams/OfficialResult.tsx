import { useEffect, type ReactNode } from 'react'
import { Link } from 'wouter'
import type { Exam } from '../../../contract/school-exams.ts'
import type { LessonStanding } from '../../../contract/school.ts'
import type { Moment, SittingResult } from '../../../contract/sitting.ts'
import { minutesText } from '../../../course/sitting/action-text.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { Skills, Verdict } from '../../sittings/scoring/Marks.tsx'
import sitting from '../../sittings/scoring/sitting.module.css'
import { gradeText } from '../grade-text.ts'
import { Problem, Section } from '../parts.tsx'
import { timeText } from '../staff/times.ts'
import { useResource } from '../use-resource.ts'
import styles from './exams.module.css'
import { ENDINGS, outcomeText } from './exam-text.ts'
import type { ExamApp } from '../stores/exam.ts'

interface Props {
  classId: string
  /** It has a sitting, and none is running. */
  exam: Exam
}

/** The school's result of the last sitting, and a line for each earlier one. */
export function OfficialResult({ classId, exam: { lesson, sittings, wasContinued } }: Props) {
  const { schoolExam, cards } = useAppStores<ExamApp>()
  const [last, ...earlier] = sittings
  const { result, problem, ending, isHeld } = last!
  useEffect(() => {
    // There is no progress in an exam that has left the course.
    if (result && cards.some(({ id }) => id === lesson))
      void schoolExam(lesson, classId).then((exam) => exam.note(result))
  }, [schoolExam, cards, lesson, classId, result])
  return (
    <>
      <Section title="Official result">
        <Decision lesson={lesson} classId={classId} />
        {ending !== null && ending !== 'handed-in' && <p>{ENDINGS[ending]}</p>}
        {wasContinued && <p>This sitting was reopened. If its earlier result was better, that one counts.</p>}
        {result !== null ? (
          <Marks result={result}>
            {result.passed && (
              <p>
                <Link href={`/school/certificates/${classId}`}>Your signed certificates</Link>
              </p>
            )}
          </Marks>
        ) : isHeld ? (
          <p role="status">The school has graded your sitting. The result will appear here once it is released.</p>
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

/** The verdict, and each mark with its reasons. */
export const Marks = ({ result, children }: { result: SittingResult; children?: ReactNode }) => (
  <div className={`${sitting.result} ${styles.result}`}>
    <Verdict result={result} />
    {children}
    <Skills result={result} tasks={[]} Moment={MomentText} />
  </div>
)

/** What an instructor has decided counts instead of the sitting's own result. */
function Decision({ lesson, classId }: { lesson: string; classId: string }) {
  const { data } = useResource<LessonStanding[]>(`/api/classes/${classId}/standings`)
  const standing = data?.find((one) => one.lesson === lesson)
  if (!standing?.isOverridden && !standing?.isExcused) return null
  return (
    <p>
      Your instructor has overridden this result. <Link href={`/school/grades/${classId}`}>Your grade</Link>:{' '}
      {gradeText(standing).toLowerCase()}.
    </p>
  )
}

const MomentText = ({ moment: { t, words } }: { moment: Moment }) => (
  <p className={styles.moment}>
    <time>{minutesText(t)}</time> <span>{words}</span>
  </p>
)
