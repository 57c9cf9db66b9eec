import { useState } from 'react'
import { Link } from 'wouter'
import { WORK_LIMITS, type OwnStanding } from '../../../../contract/school-learner.ts'
import { Button } from '../../design/index.ts'
import { Problem, SchoolPage } from '../parts.tsx'
import { useAccount, useCurrentClass, useResource, useSchool } from '../use-school.ts'
import { explainGrade, gradeText, rulesText, timeText, totalText } from './grade-text.ts'
import { SubmissionResult } from './SubmissionResult.tsx'
import { useSubmissions } from './use-submissions.ts'
import styles from './learner.module.css'

/** [SC15] A learner's official grades in one class. */
export function GradesPage({ classId }: { classId: string }) {
  const name = useAccount()?.classes.find(({ id }) => id === classId)?.name
  const { data, problem, reload } = useResource<OwnStanding[]>(`/api/classes/${encodeURIComponent(classId)}/standings`)
  return (
    <SchoolPage title={name === undefined ? 'Your grades' : `Your grades in ${name}`}>
      {name !== undefined && <OtherClass classId={classId} name={name} />}
      <Problem text={problem} />
      {problem !== '' && (
        <p className={styles.row}>
          <Button onPress={reload}>Retry</Button>
          <Link href="/school">Your classes</Link>
        </p>
      )}
      {data && (
        <div className={styles.stack}>
          <p>
            You have <b>{totalText(data)}</b>. To get a grade, open a lesson and choose “Hand in”. Your best submission
            counts.
          </p>
          <p>
            <Link href={`/school/certificates/${classId}`}>Your signed certificates</Link>
          </p>
          <ul className={styles.list} aria-label="Lessons">
            {data.map((standing) => (
              <LessonGrade key={standing.lesson} classId={classId} standing={standing} />
            ))}
          </ul>
        </div>
      )}
    </SchoolPage>
  )
}

/** [SC18] Looking at last term's grades must not send this term's work there, so it takes a click to switch. */
function OtherClass({ classId, name }: { classId: string; name: string }) {
  const school = useSchool()
  const present = useCurrentClass()
  if (present?.id === classId) return null
  return (
    <p className={styles.row}>
      {present ? `In this tab, you hand in to ${present.name}.` : 'You have not chosen the class to which you hand in.'}
      <Button size="sm" onPress={() => school.chooseClass(classId)}>
        Work for {name}
      </Button>
    </p>
  )
}

function LessonGrade({ classId, standing }: { classId: string; standing: OwnStanding }) {
  const { lesson, title, isRetired, comment, points, regrade } = standing
  const [isOpen, setOpen] = useState(false)
  const explanation = explainGrade(standing)
  const rules = isRetired ? '' : rulesText(standing)
  return (
    <li>
      <p className={styles.row}>
        {isRetired ? title : <Link href={`/lesson/${lesson}`}>{title}</Link>}
        <span className={styles.points}>
          {points === null ? <span className={styles.soft}>{gradeText(standing)}</span> : <b>{gradeText(standing)}</b>}
        </span>
      </p>
      {explanation !== '' && <p>{explanation}</p>}
      {regrade && <p>{`${timeText(regrade.at)}: ${regrade.text}`}</p>}
      {rules !== '' && <p className={styles.soft}>{rules}</p>}
      {comment !== '' && (
        <p className={styles.comment}>
          <b>Your instructor’s comment:</b> {comment}
        </p>
      )}
      {!isRetired && (
        <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>Submissions</summary>
          {isOpen && <Submissions classId={classId} standing={standing} />}
        </details>
      )}
    </li>
  )
}

function Submissions({
  classId,
  standing: { lesson, best, pointsMax, isExcused, isOverridden },
}: {
  classId: string
  standing: OwnStanding
}) {
  const { data, problem } = useSubmissions(lesson)
  const own = data?.filter((one) => one.classId === classId)
  return (
    <>
      <Problem text={problem} />
      {own?.length === 0 && <p>You have not handed in this lesson.</p>}
      <ul className={styles.list}>
        {own?.map((submission) => (
          <li key={submission.id}>
            <SubmissionResult
              submission={submission}
              counts={submission.id === best && !isExcused && !isOverridden}
              pointsMax={pointsMax}
            />
          </li>
        ))}
      </ul>
      {data?.length === WORK_LIMITS.listed && (
        <p>
          Earlier ones are in the download of <Link href="/school">your data</Link>.
        </p>
      )}
    </>
  )
}
