import { ArrowRight } from 'lucide-react'
import { useCallback } from 'react'
import { Link } from 'wouter'
import type { LessonCard } from '../shared/stores/contract.ts'
import { useAppStores, useProgress, useSettings } from '../shared/hooks.tsx'
import { placeText } from '../course/lesson-position.ts'
import cta from '../course/MainLink.module.css'
import { getPathEnd } from '../course/next-lesson.ts'
import { hasOwnRecord, PATH_WORDS } from '../course/path-name.ts'
import { useNextLesson } from '../course/use-path.ts'
import { usePathName } from '../course/use-path-name.ts'
import styles from './Home.module.css'
import { stepText } from './step-text.ts'
import { useLoaded } from '../shared/use-loaded.ts'
import { listDoneSteps } from '../course/stores/passed-steps.ts'

/** Where the learner stopped, or the end of their path. */
export function Resume() {
  const next = useNextLesson()
  const name = usePathName()
  if (next !== undefined) return <Lesson key={next.id} card={next} />
  const { path, button } = getPathEnd(name)
  return (
    <section className={styles.resume} aria-labelledby="resume">
      <h2 id="resume">Finished</h2>
      <p className={styles.figure}>You have finished {PATH_WORDS[name]}.</p>
      <Link href={path} className={cta.link}>
        {button}
        <ArrowRight aria-hidden="true" />
      </Link>
    </section>
  )
}

function Lesson({ card: { id, title, part, minutes, language } }: { card: LessonCard }) {
  const { cards, loadLesson } = useAppStores()
  const name = usePathName()
  const progress = useProgress(({ byLesson }) => byLesson[id])
  const isBegun = useSettings(({ lastLesson }) => lastLesson === id) || progress !== undefined
  const lesson = useLoaded(useCallback(() => loadLesson(id), [loadLesson, id])).data
  return (
    <section className={styles.resume} aria-labelledby="resume">
      <h2 id="resume">{isBegun ? 'Where you stopped' : 'Your next lesson'}</h2>
      <p className={styles.figure}>
        <span {...language}>{title}</span>
      </p>
      <p>
        {!hasOwnRecord(name) && `Part ${part.order} · `}
        {placeText(cards, id, name)} · {minutes} min
      </p>
      <p className={styles.step}>
        {lesson &&
          ((isBegun && stepText(lesson.steps ?? [], listDoneSteps(lesson, progress?.steps))) || (
            <span {...language}>{lesson.summary}</span>
          ))}
      </p>
      <Link href={`/lesson/${id}`} className={cta.link}>
        Continue
        <ArrowRight aria-hidden="true" />
      </Link>
    </section>
  )
}
