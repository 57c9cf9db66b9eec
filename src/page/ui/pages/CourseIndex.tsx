import { ArrowRight, Siren } from 'lucide-react'
import { Link } from 'wouter'
import { useAppStores, useProgress, useSettings } from '../../stores/index.ts'
import { countText } from '../../../views/reducers/units.ts'
import { CorePath } from '../course/CorePath.tsx'
import { CourseHeader } from '../course/CourseHeader.tsx'
import { CourseOverview } from '../course/CourseOverview.tsx'
import { Debugging } from '../course/Debugging.tsx'
import {
  filterCoreLessons,
  lengthText,
  nextLesson,
  getLearnerPath,
  summariseProgress,
  standingText,
  waysToCertificate,
} from '../course/next-lesson.ts'
import { groupByPart, sortLessonCards, type CoursePart } from '../course/lesson-position.ts'
import { LessonRow } from '../course/LessonRow.tsx'
import rows from '../course/LessonRow.module.css'
import cta from '../course/MainLink.module.css'
import { RecordedRun } from '../course/RecordedRun.tsx'
import { TestOut } from '../course/TestOut.tsx'
import { onPath, usePath } from '../course/use-path.ts'
import { useSchoolSlots } from '../common/school-slots.ts'
import { useTitle } from '../common/use-title.ts'
import { NOTICES_FILE } from '../../../lib/manual.ts'
import { LazyOfflineMark } from '../offline/LazyOfflineMark.tsx'
import styles from './CourseIndex.module.css'

export function CourseIndex() {
  const { cards, platform } = useAppStores()
  useTitle('')
  const parts = groupByPart(cards)
  const listed = useSettings((settings) => settings.corePath) ? groupByPart(filterCoreLessons(cards)) : parts
  return (
    <div className={styles.page}>
      <CourseHeader />
      <main className={styles.main}>
        <Hero />
        {parts.length > 1 && <CourseOverview parts={parts} />}
        {cards.some(({ daily }) => daily) && <Today />}
        <Debugging />
        <CorePath />
        <p className={styles.download}>
          <Link href="/offline">Download for offline use</Link>: a part, or the whole course.{' '}
          <Link href="/review">Review for ten minutes a day</Link>, so that it sticks.
        </p>
        {parts.length === 0 ? (
          <p className={styles.none}>This build has no lessons. Add a folder under lessons/ and build again.</p>
        ) : (
          listed.map((part) => <Part key={part.id} part={part} />)
        )}
        <Finishing />
        <OwnFolder />
      </main>
      <footer className={styles.foot}>
        <WhereLabsRun /> <Link href="/manual">Manual</Link> ·{' '}
        {!platform && (
          <>
            <Link href="/write">Write a lesson</Link> ·{' '}
          </>
        )}
        <Link href="/accessibility">Accessibility</Link> ·{' '}
        <a href={NOTICES_FILE} target="_blank">
          Licences
        </a>
        <ProgressProblem />
      </footer>
    </div>
  )
}

function Part({ part: { id, order, title, cards } }: { part: CoursePart }) {
  const standing = summariseProgress(
    onPath(usePath().path, cards),
    useProgress((progress) => progress.byLesson),
  )
  return (
    <section className={styles.part} aria-labelledby={`part-${id}`}>
      <div className={styles.head}>
        <h2 id={`part-${id}`} className={styles.partTitle}>
          <span className={styles.number}>{order}</span>
          <Link href={`/part/${id}`}>{title}</Link>
        </h2>
        <p className={styles.standing}>{standingText(standing)}</p>
        <TestOut part={id} className={styles.standing} />
        <p className={styles.offline}>
          <LazyOfflineMark part={id} />
        </p>
      </div>
      <ul>
        {cards.map((card) => (
          <LessonRow key={card.id} card={card} />
        ))}
      </ul>
    </section>
  )
}

/**
 * Says where the learner's code runs. It leaves this tab only for a place that the learner has chosen, or for a host in
 * the page's address.
 */
function WhereLabsRun() {
  const { host, platform } = useAppStores()
  const chosen = useSettings((settings) => settings.runtime)
  const sent = useSchoolSlots().whatIsSent ?? (platform && 'Your learning platform gets your results and your files.')
  if (host === null && chosen === 'webcontainer')
    return <>Labs run in a WebContainer, as you chose: StackBlitz provides it inside this browser. {sent}</>
  if (host === null && chosen === 'host')
    return (
      <>
        Labs run on your computer, as you chose: Run, Check and the terminal send your code to the program there. {sent}
      </>
    )
  if (host === null)
    return <>Everything runs in this tab: your code, its network, its clock. {sent ?? 'Nothing is sent anywhere.'}</>
  return (
    <>
      Labs run on the host at {host} on this machine: Run, Check and the terminal send it your code, and a lab’s
      published ports are real ports. {sent ?? 'Nothing leaves this machine.'} When the host stops, so do its labs; your
      edits stay in this browser.
    </>
  )
}

function Hero() {
  const { title, summary, cards, host, school } = useAppStores()
  const last = useSettings((settings) => settings.lastLesson)
  const byLesson = useProgress((progress) => progress.byLesson)
  const { path, isCore, finish } = usePath()
  const next = nextLesson(getLearnerPath(cards, byLesson, isCore, last), last, byLesson)
  const standing = summariseProgress(path, byLesson)
  const { lessons, finished, minutes } = standing
  const isDone = finished === lessons
  const { agenda, nextStep } = useSchoolSlots()
  return (
    <div className={styles.hero}>
      <div>
        <h1 className={styles.title}>{title === '' ? <>Learn microservices by breaking&nbsp;them</> : title}</h1>
        <p className={styles.lede}>
          {summary !== '' ? (
            summary
          ) : (
            <>
              Build real FastAPI services and run them as a small cluster{' '}
              {host === null ? 'in this tab' : 'on this computer'}. Cut the network between them, and prove that they
              recover.
            </>
          )}
        </p>
        <p className={styles.audience}>
          {title === '' && 'For people who know some Python. '}
          {countText(lessons, isCore ? 'core lesson' : 'lesson')}, about {lengthText(minutes)}, and{' '}
          {school ? <SignedCertificate /> : <Link href="/certificate">a certificate of self-study</Link>}.
          {title === '' && !school ? ' Free, with no account and nothing to install.' : ' There is nothing to install.'}
        </p>
        {nextStep ??
          (next !== undefined && (
            <div className={styles.continue}>
              <Link href={isDone ? '/certificate' : `/lesson/${next.id}`} className={cta.link}>
                {isDone ? 'Your certificate' : Object.keys(byLesson).length === 0 ? 'Start' : 'Continue'}
                <ArrowRight aria-hidden="true" />
              </Link>
              <span className={styles.next}>
                {isDone ? `${finish}.` : `${next.title} · ${next.minutes} min`}
                {/* Always rendered, so that nothing moves once the stored progress has been read. */}
                <small>
                  {standing.points === 0 && path.includes(next)
                    ? `Lesson ${sortLessonCards(path).indexOf(next) + 1} of ${lessons}`
                    : standingText(standing)}
                </small>
              </span>
            </div>
          ))}
      </div>
      {agenda ?? <RecordedRun />}
    </div>
  )
}

const SignedCertificate = () => <Link href="/school">a signed certificate</Link>

function Today() {
  return (
    <section className={styles.today} aria-labelledby="today">
      <Siren aria-hidden="true" />
      <h2 id="today">The incident of the day</h2>
      <p>Ten minutes on call: find the fault and deploy a fix. Everyone gets the same incident, and one attempt.</p>
      <Link href="/today">Go to today’s incident</Link>
    </section>
  )
}

function Finishing() {
  const { cards, school } = useAppStores()
  return (
    <section className={styles.part} aria-labelledby="finishing">
      <h2 id="finishing" className={styles.partTitle}>
        What you get
      </h2>
      <div className={styles.finishing}>
        <p>
          A lesson is finished when all of its checks have passed. They run your services, inject faults, and look at
          what a caller sees. Each finished part gives you a record to print.
        </p>
        {school ? (
          <p>
            Hand in your work for an official grade. Each part or exam that you pass earns <SignedCertificate />, which
            anyone can verify.
          </p>
        ) : (
          <p>
            {waysToCertificate(cards)} to earn <Link href="/certificate">your certificate</Link>, marked “self-study,
            not supervised”. It carries your work, so anyone can <Link href="/verify">verify it</Link>: their own
            browser grades that work again.
          </p>
        )}
      </div>
    </section>
  )
}

/** Lets learners open their own services. It comes after the course. */
function OwnFolder() {
  const { openHosted } = useAppStores()
  return (
    <section className={styles.part} aria-labelledby="own">
      <h2 id="own" className={styles.partTitle}>
        Your own services
      </h2>
      <ul>
        {openHosted !== null && (
          <li>
            <Link href="/host" className={rows.lesson}>
              <span className={rows.state} />
              <span className={rows.text}>
                <span className={rows.lessonTitle}>The host’s own lab</span>
                <span className={rows.summary}>
                  What the host runs from its folder: inspect it, send it requests, break it.
                </span>
              </span>
            </Link>
          </li>
        )}
        <li>
          <Link href="/folder" className={rows.lesson}>
            <span className={rows.state} />
            <span className={rows.text}>
              <span className={rows.lessonTitle}>Open a folder</span>
              <span className={rows.summary}>
                Run, break and check services on your computer. Your edits are saved to the folder.
              </span>
            </span>
          </Link>
        </li>
      </ul>
    </section>
  )
}

function ProgressProblem() {
  const problem = useProgress((progress) => progress.problem)
  return problem === '' ? null : (
    <p role="status" className={styles.problem}>
      {problem}
    </p>
  )
}
