import { ArrowRight } from 'lucide-react'
import { Link } from 'wouter'
import { isComplete } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { LessonRow } from '../course/LessonRow.tsx'
import { summariseProgress, standingText, selectCountedLessons } from '../course/next-lesson.ts'
import { groupByPart } from '../course/lesson-position.ts'
import { TestOut } from '../course/TestOut.tsx'
import { onPath, usePath } from '../course/use-path.ts'
import { useGlossary } from '../course/use-glossary.ts'
import { useWatchUnfinished } from '../course/use-unfinished.ts'
import cta from '../course/MainLink.module.css'
import { Sections } from './LessonText.tsx'
import prose from '../design/Prose.module.css'
import { useTitle } from '../shared/use-title.ts'
import { NotFound } from '../shared/NotFound.tsx'
import styles from './PartPage.module.css'

/** Opens a part of the course: what it is about, and its lessons. */
export function PartPage({ part: id }: { part: string }) {
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const part = groupByPart(cards).find((one) => one.id === id)
  const opening = useGlossary()?.openings.find((one) => one.part === id)
  const { path } = usePath()
  useWatchUnfinished()
  useTitle(part?.title ?? '')
  if (part === undefined) return <NotFound what="This part" />
  const own = onPath(path, part.cards)
  const next = selectCountedLessons(own).find((card) => !isComplete(byLesson[card.id]))
  const standing = summariseProgress(own, byLesson)
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <p className={styles.kind}>Part {part.order}</p>
        <h1 {...part.language}>{part.title}</h1>
        {opening !== undefined && (
          <div className={`${prose.prose} ${styles.opening}`}>
            <Sections sections={opening.prose} untitled={part.title} />
          </div>
        )}
        <p className={styles.start}>
          <Link href={next ? `/lesson/${next.id}` : `/part/${id}/review`} className={cta.link}>
            {!next ? 'What you have learned' : standing.points === 0 ? 'Start' : 'Continue'}
            <ArrowRight aria-hidden="true" />
          </Link>
          <span {...next?.language}>
            {next?.title ?? 'You have passed every lesson of this part that is on your path.'}
          </span>
        </p>
        <h2>{standingText(standing)}</h2>
        <TestOut part={id} />
        <ul className={styles.lessons}>
          {part.cards.map((card) => (
            <LessonRow key={card.id} card={card} />
          ))}
        </ul>
        <p>
          <Link href={`/part/${id}/review`}>Review this part</Link> ·{' '}
          <Link href="/offline">Download for offline use</Link>
        </p>
      </main>
    </>
  )
}
