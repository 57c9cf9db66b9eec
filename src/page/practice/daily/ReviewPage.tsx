import { ArrowRight } from 'lucide-react'
import { Suspense, useCallback, useEffect, useRef, useState } from 'react'
import { plural } from '../../../lib/plural.ts'
import { useAppStores, useProgress } from '../../shared/hooks.tsx'
import type { DailyReview, ReviewApp } from './stores/daily-review.ts'
import type { Grade, Item, Plan } from '../review/stores/history.ts'
import { MINUTES } from './stores/schedule.ts'
import type { DaySummary } from './stores/summary.ts'
import { toLocalDay } from '../../shared/stores/progress/study-days.ts'
import { useTitle } from '../../shared/use-title.ts'
import { CourseHeader } from '../../course/header/CourseHeader.tsx'
import { useUnfinished, useWatchUnfinished } from '../../course/use-unfinished.ts'
import { Button } from '../../design/Button.tsx'
import { useIsAsked } from './use-is-asked.ts'
import { Ending } from './Ending.tsx'
import { LessonLink } from '../review/LessonLink.tsx'
import { Loaded } from '../review/Loaded.tsx'
import { MissedQuestion } from './MissedQuestion.tsx'
import { PullRequest } from '../review/PullRequest.tsx'
import { lazyPart } from '../../design/lazy.tsx'
import styles from '../review/Review.module.css'

const DailyChallenge = lazyPart(() => import('./DailyChallenge.tsx'))

/** [RV5] Ten minutes of pull requests, missed questions and the learner's own code. */
export default function ReviewPage() {
  useTitle('Daily review')
  const { dailyReview } = useAppStores<ReviewApp>()
  const isAsked = useIsAsked()
  useWatchUnfinished()
  const isLoaded = useProgress((progress) => progress.loaded)
  /** A new round plans again. */
  const [round, setRound] = useState({ number: 0, isExtra: false })
  const load = useCallback(async () => {
    const daily = await dailyReview!()
    const day = toLocalDay(Date.now())
    const [plan, summary] = await Promise.all([daily.plan(isAsked), daily.summarise(isAsked)])
    return { daily, day, plan, summary }
  }, [dailyReview, isAsked])
  const again = (isExtra: boolean) => setRound({ number: round.number + 1, isExtra })
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <h1>Daily review</h1>
        {isLoaded && (
          <Loaded key={round.number} load={load}>
            {({ daily, day, plan, summary }) => (
              <Session
                daily={daily}
                day={day}
                plan={plan}
                summary={summary}
                items={round.isExtra ? plan.more.slice(0, 1) : plan.today}
                isFirst={round.number === 0}
                again={again}
              />
            )}
          </Loaded>
        )}
      </main>
    </>
  )
}

interface SessionProps {
  daily: DailyReview
  /** The local date for which it is planned. */
  day: string
  plan: Plan
  summary: DaySummary
  items: Item[]
  isFirst: boolean
  again(isExtra: boolean): void
}

function Session({ daily, day, plan, summary, items, isFirst, again }: SessionProps) {
  const [at, setAt] = useState(0)
  const [isAnswered, setAnswered] = useState(false)
  const top = useRef<HTMLDivElement>(null)
  useEffect(() => daily.release, [daily])
  // The button that led here has gone, and the focus with it.
  useEffect(() => {
    if (at > 0 || !isFirst) top.current?.focus()
  }, [at, isFirst])

  const item = items[at]
  // [RV15] Midnight interrupts no item, but yesterday's ending gives way to the new day's review.
  const isOld = useUnfinished(({ today }) => item === undefined && today > day)
  useEffect(() => {
    if (isOld) again(false)
  })
  if (item === undefined)
    return (
      <div ref={top} tabIndex={-1} className={styles.top}>
        <Ending
          summary={summary}
          more={plan.more.length}
          postponed={plan.postponed}
          hasPulls={daily.hasPulls}
          onMore={() => again(true)}
        />
      </div>
    )
  const onGrade = (grade: Grade) => {
    setAnswered(true)
    void daily.record(item, grade)
  }
  const goOn = () => {
    setAnswered(false)
    if (at + 1 < items.length) setAt(at + 1)
    else again(false)
  }
  const minutes = items.slice(at).reduce((sum, { kind }) => sum + MINUTES[kind], 0)
  const lesson = <LessonLink id={item.lessonId} />
  return (
    <>
      <div ref={top} tabIndex={-1} className={styles.top}>
        <p className={styles.soft}>
          {plan.done + at + 1} of {plan.done + items.length} · about {plural(minutes, 'minute')} left
        </p>
      </div>
      {item.kind === 'pull' ? (
        <PullRequest key={at} daily={daily} item={item} lesson={lesson} onGrade={onGrade} />
      ) : item.kind === 'own' ? (
        <Suspense>
          <DailyChallenge key={at} item={item} onEnd={() => setAnswered(true)} />
        </Suspense>
      ) : (
        <MissedQuestion key={at} item={item} lesson={lesson} onGrade={onGrade} />
      )}
      {isAnswered && (
        <p className={styles.buttons}>
          <Button variant="primary" onPress={goOn}>
            {at + 1 < items.length ? 'Next' : 'Finish'}
            <ArrowRight aria-hidden="true" />
          </Button>
        </p>
      )}
    </>
  )
}
