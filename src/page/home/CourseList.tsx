import { Link } from 'wouter'
import { useAppStores, useProgress, useSettings } from '../shared/hooks.tsx'
import { Debugging } from '../course/Debugging.tsx'
import { summariseProgress, standingText, waysToCertificate } from '../course/next-lesson.ts'
import { groupByPart, type CoursePart } from '../course/lesson-position.ts'
import { LessonRow } from '../course/LessonRow.tsx'
import rows from '../course/LessonRow.module.css'
import { PathChoice } from '../course/PathChoice.tsx'
import { isOnPath } from '../course/path-name.ts'
import { TestOut } from '../course/TestOut.tsx'
import { onPath, usePath } from '../course/use-path.ts'
import { usePathName } from '../course/use-path-name.ts'
import { AfterFrames } from './AfterFrames.tsx'
import { useSchoolSlots } from '../shared/school-slots.ts'
import { NOTICES_FILE } from '../../lib/manual.ts'
import { LazyOfflineMark } from '../device/offline/LazyOfflineMark.tsx'
import type { HostApp } from '../device/places/stores/hosted-lab.ts'
import styles from './CourseIndex.module.css'

/** `isGradual`: the parts appear one a frame. */
interface Props {
  isGradual: boolean
}

/** What the first page has below its first screen. */
export function CourseList({ hasBegun, isGradual }: Props & { hasBegun: boolean }) {
  const { cards } = useAppStores()
  const name = usePathName()
  const parts = groupByPart(cards.filter((card) => isOnPath(card, name)))
  return (
    <>
      {!hasBegun && <Debugging />}
      <PathChoice />
      <p className={styles.download}>
        <Link href="/offline">Download for offline use</Link>: a part, or the whole course.{' '}
        <Link href="/review">Review for ten minutes a day</Link>, to remember what you learn.
      </p>
      {cards.length === 0 && (
        <p className={styles.none}>This build has no lessons. Add a folder under lessons/ and build again.</p>
      )}
      {parts.map((part, i) => (
        <AfterFrames key={part.id} count={isGradual ? i + 1 : 0}>
          <Part part={part} />
        </AfterFrames>
      ))}
      <AfterFrames count={isGradual ? parts.length + 1 : 0}>
        <Finishing />
        <OwnFolder />
      </AfterFrames>
    </>
  )
}

export function Footer({ isGradual }: Props) {
  const { cards, platform } = useAppStores()
  return (
    <AfterFrames count={isGradual ? groupByPart(cards).length + 2 : 0}>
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
      </footer>
    </AfterFrames>
  )
}

/** About the height of a lesson's row, in px. */
const ROW = 72

function Part({ part: { id, order, title, cards, language } }: { part: CoursePart }) {
  const standing = summariseProgress(
    onPath(usePath().path, cards),
    useProgress((progress) => progress.byLesson),
  )
  return (
    <section
      className={styles.part}
      aria-labelledby={`part-${id}`}
      style={{ containIntrinsicHeight: `auto ${cards.length * ROW}px` }}
    >
      <div className={styles.head}>
        <h2 id={`part-${id}`} className={styles.partTitle}>
          <span className={styles.number}>{order}</span>
          <Link href={`/part/${id}`} {...language}>
            {title}
          </Link>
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
      Labs run on the host at {host} on this computer: Run, Check and the terminal send your code there, and a lab’s
      published ports are real ports. {sent ?? 'Nothing leaves this computer.'} When the host stops, so do its labs;
      your edits stay in this browser.
    </>
  )
}

const SignedCertificate = () => <Link href="/school">a signed certificate</Link>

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
            not supervised”. It contains your work, so anyone can <Link href="/verify">verify it</Link>: their browser
            regrades that work.
          </p>
        )}
      </div>
    </section>
  )
}

/** Lets learners open their own services. It comes after the course. */
function OwnFolder() {
  const { openHosted } = useAppStores<HostApp>()
  return (
    <section className={styles.part} aria-labelledby="own">
      <h2 id="own" className={styles.partTitle}>
        Your own services
      </h2>
      <ul>
        {openHosted !== null && (
          <OwnRow href="/host" title="The host’s own lab">
            The lab that the host runs from its folder: inspect it, send it requests, break it.
          </OwnRow>
        )}
        <OwnRow href="/folder" title="Open a folder">
          Run, break and check services on your computer. Your edits are saved to the folder.
        </OwnRow>
      </ul>
    </section>
  )
}

const OwnRow = ({ href, title, children }: { href: string; title: string; children: string }) => (
  <li>
    <Link href={href} className={rows.lesson}>
      <span className={rows.state} />
      <span className={rows.text}>
        <span className={rows.lessonTitle}>{title}</span>
        <span className={rows.summary}>{children}</span>
      </span>
    </Link>
  </li>
)
