import { ArrowRight } from 'lucide-react'
import { Link } from 'wouter'
import { isDefenceId } from '../../../contract/school-defences.ts'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import { plural } from '../../../lib/plural.ts'
import { useAppStores, useProgress, useSettings } from '../../shared/hooks.tsx'
import { awaitsGrade, awaitsRelease, canImprove } from '../stores/standings.ts'
import cta from '../../course/MainLink.module.css'
import { nextLesson, getLearnerPath } from '../../course/next-lesson.ts'
import { usePathName } from '../../course/use-path-name.ts'
import { useUnfinished } from '../../course/use-unfinished.ts'
import { Button, Mark } from '../../design/index.ts'
import { workAddress } from '../defences/addresses.ts'
import { useCurrentClass } from '../use-school.ts'
import styles from './Agenda.module.css'
import { ClassChoice } from '../ClassChoice.tsx'
import { dateText, gradeText, totalText } from '../grade-text.ts'
import { useStandings } from './use-standings.ts'
import { useTotal } from './use-total.ts'

/** `unsent`: the lessons that have passed Check, but are not handed in. */
interface Props {
  unsent: readonly OwnStanding[]
}

const isToDo = (one: OwnStanding): boolean => one.isOpen && one.waiting === 0 && !awaitsRelease(one) && canImprove(one)

const isToDefend = (one: OwnStanding): boolean =>
  one.isReopened ?? (isDefenceId(one.lesson) && one.submissions.length === 0 && canImprove(one))

/** [SC19] Where a learner stands in their present class, at the top of the first page. */
export function Agenda({ unsent }: Props) {
  const present = useCurrentClass()
  const { standings, problem, reload } = useStandings()
  const total = useTotal(present?.id, standings).data
  return (
    <section className={styles.agenda} aria-label="Your class">
      <div className={styles.head}>
        <h2>{present?.name ?? 'Which class are you working for?'}</h2>
        {present && standings && (
          <Link href={`/school/grades/${present.id}`}>Your grades{total && `: ${totalText(total)}`}</Link>
        )}
      </div>
      <ClassChoice />
      {present === undefined && <p className={styles.soft}>Each class has its own deadlines and grades.</p>}
      {problem !== '' && (
        <p role="alert" className={styles.head}>
          Your grades and deadlines {standings ? 'may be out of date' : 'could not be loaded'}. {problem}
          <Button size="sm" onPress={() => void reload()}>
            Retry
          </Button>
        </p>
      )}
      {present && standings && <News classId={present.id} standings={standings} />}
      {standings && <Groups standings={standings} unsent={unsent} />}
    </section>
  )
}

/** [SC119] */
function News({ classId, standings }: { classId: string; standings: readonly OwnStanding[] }) {
  const [first, ...others] = standings.filter(({ news }) => news !== undefined)
  if (first === undefined) return null
  return (
    <p role="status">
      <Mark meaning="degraded" />{' '}
      <Link href={`/school/grades/${classId}`}>
        A new grade or comment in “{first.title}”
        {others.length > 0 && `, and in ${plural(others.length, 'other lesson')}`}
      </Link>
    </p>
  )
}

function Groups({ standings, unsent }: Props & { standings: readonly OwnStanding[] }) {
  const defences = standings.filter(isToDefend)
  const owed = standings
    .filter((one) => one.due !== null && !defences.includes(one) && isToDo(one) && !unsent.includes(one))
    .toSorted((a, b) => a.due! - b.due!)
  const due = owed.filter(({ lateNow }) => !lateNow?.days)
  const overdue = owed
    .filter(({ lateNow, points, doubt }) => lateNow?.days && points === null && doubt === '')
    .toReversed()
  const closed = standings
    .filter((one) => !one.isOpen && !one.isRetired && !defences.includes(one))
    .toSorted((a, b) => a.opens! - b.opens!)
  const retired = standings.filter(({ isRetired }) => isRetired)
  return (
    <>
      <Group
        title="Running now"
        lessons={standings.filter(({ isSitting }) => isSitting)}
        fact={() => 'The timer is still running.'}
        isUrgent
      />
      <Group title="Passed, but not handed in" lessons={unsent} isUrgent />
      <Group title="Overdue" lessons={overdue} isUrgent />
      <Group title="Due next" lessons={due} />
      <Group
        title="To defend"
        lessons={defences}
        fact={(one) => (one.isReopened ? 'Reopened' : dateText(one))}
        most={Infinity}
      />
      {unsent.length + overdue.length + due.length + defences.length === 0 && (
        <p className={styles.soft}>Nothing is due.</p>
      )}
      <Group title="Waiting for a grade" lessons={standings.filter(awaitsGrade)} fact={() => ''} />
      <Group title="Opens next" lessons={closed} most={1} />
      <Group title="No longer in the course" lessons={retired} fact={gradeText} most={Infinity} />
    </>
  )
}

interface GroupProps {
  title: string
  lessons: readonly OwnStanding[]
  fact?(standing: OwnStanding): string
  most?: number
  isUrgent?: boolean
}

function Group({ title, lessons, fact = dateText, most = 3, isUrgent }: GroupProps) {
  const classId = useCurrentClass()?.id ?? ''
  if (lessons.length === 0) return null
  return (
    <div className={styles.group}>
      <h3>
        {isUrgent && <Mark meaning="degraded" />} {title}
      </h3>
      <ul aria-label={title}>
        {lessons.slice(0, most).map((one) => (
          <li key={one.lesson}>
            {one.isRetired ? one.title : <Link href={workAddress(classId, one.lesson)}>{one.title}</Link>}{' '}
            <span className={styles.soft}>{fact(one)}</span>
          </li>
        ))}
        {lessons.length > most && <li className={styles.soft}>and {lessons.length - most} more, marked below</li>}
      </ul>
    </div>
  )
}

/** The first page's main action. It leads only to a lesson that is open, and in which the grade can still rise. */
export function NextStep({ unsent: [unsent] }: Props) {
  const { cards } = useAppStores()
  const { standings = [] } = useStandings()
  const present = useCurrentClass()
  const byLesson = useProgress((progress) => progress.byLesson)
  const last = useSettings((settings) => settings.lastLesson)
  const edited = useUnfinished(({ lessons }) => lessons)
  const pathName = usePathName()
  const isSettled = (id: string) => standings.some((one) => one.lesson === id && !isToDo(one))
  const next = nextLesson(
    getLearnerPath(
      cards.filter(({ id }) => !isSettled(id)),
      byLesson,
      pathName,
      last,
    ),
    last,
    byLesson,
    edited,
  )
  const [href, action, text] = unsent
    ? [`/lesson/${unsent.lesson}`, 'Hand in', unsent.title]
    : next
      ? [
          `/lesson/${next.id}`,
          Object.keys(byLesson).length + edited.length === 0 ? 'Start' : 'Continue',
          `${next.title} · ${next.minutes} min`,
        ]
      : [
          present ? `/school/grades/${present.id}` : '/school',
          'Your grades',
          'There is nothing to hand in at the moment.',
        ]
  return (
    <p className={styles.next}>
      <Link href={href} className={cta.link}>
        {action}
        <ArrowRight aria-hidden="true" />
      </Link>
      {text}
    </p>
  )
}
