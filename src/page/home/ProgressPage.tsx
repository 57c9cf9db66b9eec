import { ArrowRight } from 'lucide-react'
import { Link } from 'wouter'
import { countText } from '../../views/reducers/units.ts'
import { finishedWith } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { CertificateSection } from '../certificates/CertificateSection.tsx'
import { BackupSection } from '../device/backup/BackupSection.tsx'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { LessonBar } from '../course/LessonBar.tsx'
import { groupByPart, sortLessonCards, placeText, type CoursePart } from '../course/lesson-position.ts'
import cta from '../course/MainLink.module.css'
import { finishedText, getPathEnd, lengthText, summariseProgress, listTestedOutLessons } from '../course/next-lesson.ts'
import { PathChoice } from '../course/PathChoice.tsx'
import { hasOwnRecord, PATH_WORDS } from '../course/path-name.ts'
import { StartButton } from '../course/StartButton.tsx'
import { TestedOut } from '../course/TestedOut.tsx'
import { Incidents, Results } from './Results.tsx'
import { hasBegun } from '../course/result-text.ts'
import { onPath, useNextLesson, usePath } from '../course/use-path.ts'
import { usePathName } from '../course/use-path-name.ts'
import { useTitle } from '../shared/use-title.ts'
import { useUnfinished, useWatchUnfinished } from '../course/use-unfinished.ts'
import { ReviewsDue } from '../practice/daily/ReviewsDue.tsx'
import { Unfinished } from './Unfinished.tsx'
import { useRefreshReview } from '../practice/daily/use-is-asked.ts'
import { IncidentLog } from '../incidents/IncidentLog.tsx'
import { MemorySection } from '../lab/memory/MemorySection.tsx'
import home from './Home.module.css'
import styles from './ProgressPage.module.css'

/** [U42] Shows how far the learner is and what comes next, and lets them back up their work. */
export function ProgressPage() {
  useTitle('Your progress')
  useWatchUnfinished(useRefreshReview())
  const { cards } = useAppStores()
  const isLoaded = useUnfinished((unfinished) => unfinished.isLoaded)
  const sittings = sortLessonCards(cards).filter(({ isSitting }) => isSitting)
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <h1>Your progress</h1>
        <Unfinished besidesNext />
        {isLoaded && (
          <div className={styles.columns}>
            <Summary />
            <NextStep />
            <div>
              <ol aria-label="Parts">
                {groupByPart(cards).map((part) => (
                  <Part key={part.id} part={part} />
                ))}
              </ol>
              <PathChoice />
            </div>
            <div className={styles.side}>
              <IncidentLog />
              <CertificateSection />
              <ReviewsDue figureClass={home.figure} />
              <BackupSection />
              <MemorySection />
              {cards.some(({ daily }) => daily) && <Incidents />}
              {sittings.length > 0 && (
                <section aria-labelledby="sittings">
                  <h2 id="sittings">Drills and exams</h2>
                  <Results cards={sittings} />
                </section>
              )}
            </div>
          </div>
        )}
      </main>
    </>
  )
}

function Summary() {
  const { cards } = useAppStores()
  const { path, name } = usePath()
  const lesson = name === 'core' ? 'core lesson' : 'lesson'
  const byLesson = useProgress((progress) => progress.byLesson)
  const { lessons, finished, points, pointsMax, minutesLeft } = summariseProgress(path, byLesson)
  return (
    <div className={styles.summary}>
      <p className={styles.figure}>
        {finished === 0
          ? `${countText(lessons, lesson)} ahead of you`
          : `${finished} of ${countText(lessons, lesson)} finished`}
      </p>
      <LessonBar cards={path} />
      <p>
        {hasOwnRecord(name) && `You are on ${PATH_WORDS[name]}. `}
        {points > 0 && `${points} of ${countText(pointsMax, 'point')}. `}
        {minutesLeft > 0 && `About ${lengthText(minutesLeft)} to go. `}A lesson is finished when all of its checks have
        passed, and a finished part gives you a record.
      </p>
      <TestedOut cards={cards} />
    </div>
  )
}

function NextStep() {
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const name = usePathName()
  const next = useNextLesson()
  const hasEdits = useUnfinished(({ lessons }) => lessons.length > 0)
  if (next === undefined)
    return (
      <section className={styles.next} aria-labelledby="next">
        <h2 id="next">You have finished {PATH_WORDS[name]}</h2>
        {hasOwnRecord(name) ? (
          <Link href={getPathEnd(name).path} className={cta.link}>
            {getPathEnd(name).button}
          </Link>
        ) : (
          <p>Once you have passed all the lessons of a part, you get a record to print or save.</p>
        )}
      </section>
    )
  const place = placeText(cards, next.id, name)
  return (
    <section className={styles.next} aria-labelledby="next">
      <h2 id="next">
        Next: <span {...next.language}>{next.title}</span>
      </h2>
      <p>
        {hasOwnRecord(name) ? place : `Part ${next.part.order}, ${place.toLowerCase()}`} · {next.minutes} min
      </p>
      {Object.keys(byLesson).length === 0 && !hasEdits ? (
        <StartButton first={next} />
      ) : (
        <Link href={`/lesson/${next.id}`} className={cta.link}>
          Continue
          <ArrowRight aria-hidden="true" />
        </Link>
      )}
    </section>
  )
}

function Part({ part: { id, order, title, cards, language } }: { part: CoursePart }) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const { path, name } = usePath()
  const own = onPath(path, cards)
  const standing = summariseProgress(own, byLesson)
  const begun = cards.filter((card) => hasBegun(byLesson[card.id]))
  return (
    <li className={styles.part}>
      <h2>
        <span>{order}</span>{' '}
        <Link href={`/part/${id}`} {...language}>
          {title}
        </Link>
      </h2>
      <LessonBar cards={own} />
      <p>
        {finishedWith(cards, byLesson) !== null ? (
          <Link href={`/record/${id}`}>Your record</Link>
        ) : hasOwnRecord(name) ? (
          own === cards ? (
            'For later'
          ) : (
            `${standing.finished} of ${standing.lessons}`
          )
        ) : standing.finished === standing.lessons && listTestedOutLessons(cards, byLesson).length > 0 ? (
          'Tested out'
        ) : (
          finishedText(standing)
        )}
      </p>
      {begun.length > 0 && (
        <details>
          <summary>Results of {countText(begun.length, 'lesson')}</summary>
          <Results cards={begun} />
        </details>
      )}
    </li>
  )
}
