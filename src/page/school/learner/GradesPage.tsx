import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import type { PlaceInTotal } from '../../../contract/scheme.ts'
import { isDefenceId } from '../../../contract/school-defences.ts'
import { WORK_LIMITS, type OwnStanding } from '../../../contract/school-learner.ts'
import { Badge, Button } from '../../design/index.ts'
import { workAddress } from '../defences/addresses.ts'
import { Problem, SchoolPage } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useAccount, useCurrentClass, useIsArchived, useSchool } from '../use-school.ts'
import { checksMaxOf, explainGrade, gradeText, placeText, rulesText, timeText, totalText } from '../grade-text.ts'
import { Feedback } from './Feedback.tsx'
import { SubmissionResult } from './SubmissionResult.tsx'
import { useStandings } from './use-standings.ts'
import { useSubmissions } from './use-submissions.ts'
import { useTotal } from './use-total.ts'
import styles from './learner.module.css'

/** [SC15] A learner's official grades in one class. */
export function GradesPage({ classId }: { classId: string }) {
  const name = useAccount()?.classes.find(({ id }) => id === classId)?.name
  const { data, problem, reload } = useResource<OwnStanding[]>(`/api/classes/${encodeURIComponent(classId)}/standings`)
  useAcknowledgement(classId, data)
  const { data: total, problem: noTotal } = useTotal(classId, data)
  return (
    <SchoolPage title={name === undefined ? 'Your grades' : `Your grades in ${name}`}>
      {name !== undefined && <OtherClass classId={classId} name={name} />}
      <Problem text={problem || noTotal} />
      {(problem || noTotal) !== '' && (
        <p className={styles.row}>
          <Button onPress={reload}>Retry</Button>
          <Link href="/school">Your classes</Link>
        </p>
      )}
      {data && (
        <div className={styles.stack}>
          <p>
            {total && (
              <>
                You have <b>{totalText(total)}</b>.{' '}
              </>
            )}
            A lesson counts in your total once it is due. A lesson with no deadline counts as 0 until you hand it in. To
            get a grade, open a lesson and choose “Hand in”. Your best submission counts.
          </p>
          <p>
            <Link href={`/school/certificates/${classId}`}>Your signed certificates</Link>
          </p>
          <ul className={styles.list} aria-label="Lessons">
            {data
              .toSorted((a, b) => Number('news' in b) - Number('news' in a))
              .map((standing) => (
                <LessonGrade
                  key={standing.lesson}
                  classId={classId}
                  standing={standing}
                  place={total?.lessons[standing.lesson]}
                />
              ))}
          </ul>
        </div>
      )}
    </SchoolPage>
  )
}

/** [SC119] What this page has shown is no longer news. If the school does not get that, it shows the news again. */
function useAcknowledgement(classId: string, standings: readonly OwnStanding[] | undefined): void {
  const school = useSchool()
  const { reload } = useStandings()
  useEffect(() => {
    const news = standings?.flatMap((one) => one.news ?? []) ?? []
    if (news.length > 0)
      school.request('POST', `/api/classes/${encodeURIComponent(classId)}/seen-news`, { news }).then(reload, () => {})
  }, [school, classId, standings, reload])
}

/** [SC18] Looking at last term's grades must not send this term's work there, so it takes a click to switch. */
function OtherClass({ classId, name }: { classId: string; name: string }) {
  const school = useSchool()
  const present = useCurrentClass()
  if (useIsArchived(classId))
    return <p>This class is archived. Your grades are kept, but you can no longer hand in work.</p>
  if (present?.id === classId) return null
  return (
    <p className={styles.row}>
      {present ? `In this tab, you hand in to ${present.name}.` : 'You have not chosen a class to hand in to.'}
      <Button size="sm" onPress={() => school.chooseClass(classId)}>
        Work for {name}
      </Button>
    </p>
  )
}

interface GradeProps {
  classId: string
  standing: OwnStanding
  place: PlaceInTotal | undefined
}

function LessonGrade({ classId, standing, place }: GradeProps) {
  const { lesson, title, isRetired, comment, points, regrade, news, submissions } = standing
  const [hasFeedback, setFeedback] = useState(news !== undefined)
  const isMissed = standing.due !== null && (place === 'counted' || place === 'dropped')
  const canAsk = points !== null || submissions.length > 0 || isMissed || standing.doubt !== '' || news !== undefined
  const [isOpen, setOpen] = useState(false)
  const explanation = `${explainGrade(standing)} ${placeText(standing, place)}`.trim()
  const rules = useIsArchived(classId) || isRetired ? '' : rulesText(standing)
  return (
    <li>
      <p className={styles.row}>
        {isRetired ? title : <Link href={workAddress(classId, lesson)}>{title}</Link>}
        {news !== undefined && <Badge meaning="degraded">New</Badge>}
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
      {canAsk && (
        <details open={hasFeedback} onToggle={({ currentTarget }) => setFeedback(currentTarget.open)}>
          <summary>Feedback and questions</summary>
          {hasFeedback && <Feedback classId={classId} lesson={lesson} />}
        </details>
      )}
      {!isRetired && !isDefenceId(lesson) && (
        <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>Submissions</summary>
          {isOpen && <Submissions classId={classId} standing={standing} />}
        </details>
      )}
    </li>
  )
}

function Submissions({ classId, standing }: Omit<GradeProps, 'place'>) {
  const { lesson, best, isExcused, isOverridden } = standing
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
              pointsMax={checksMaxOf(standing)}
            />
          </li>
        ))}
      </ul>
      {data?.length === WORK_LIMITS.listed && (
        <p>
          Earlier submissions are in the download of <Link href="/school">your data</Link>.
        </p>
      )}
    </>
  )
}
