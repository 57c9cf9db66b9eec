import { Link } from 'wouter'
import type { LessonCard } from '../../shared/stores/contract.ts'
import { finishedWith, isComplete } from '../../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../../shared/hooks.tsx'
import { CourseHeader } from '../../course/header/CourseHeader.tsx'
import cta from '../../course/MainLink.module.css'
import { listTestedOutLessons } from '../../course/next-lesson.ts'
import { RecordLink } from '../../course/RecordLink.tsx'
import { findPart } from '../../course/path-as-part.ts'
import { useGlossary } from '../../course/use-glossary.ts'
import { usePathName } from '../../course/use-path-name.ts'
import { hasOwnRecord, isOnPath, PATH_WORDS } from '../../course/path-name.ts'
import { useTitle } from '../../shared/use-title.ts'
import { ReviewSection } from './ReviewSection.tsx'
import { NotFound } from '../../shared/NotFound.tsx'
import { AfterPart, AfterPath } from '../../lesson/PartOnward.tsx'
import styles from '../../lesson/PartPage.module.css'

/** [U23] Closes a part or the short course: what the learner can now do, what is left, and what comes next. */
export function PartReview({ part: id }: { part: string }) {
  const { cards } = useAppStores()
  const { loaded, byLesson } = useProgress((progress) => progress)
  const name = usePathName()
  const part = findPart(cards, id)
  useTitle(part === undefined ? '' : `Review: ${part.title}`)
  if (part === undefined) return <NotFound what="This part" />
  if (!loaded) return null
  const { path } = part
  const skipped = path ? [] : listTestedOutLessons(cards, byLesson)
  const known = part.cards.filter((card) => isComplete(byLesson[card.id]) || skipped.includes(card))
  const left = part.cards.filter(
    (card) => !known.includes(card) && !card.isOptional && (path || isOnPath(card, hasOwnRecord(name) ? 'core' : name)),
  )
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <p className={styles.kind}>{path ? 'Review' : `Review of part ${part.order}`}</p>
        <h1>{part.title}</h1>
        {!path && <RecordLink part={part} className={styles.kind} />}
        {path && finishedWith(part.cards, byLesson) !== null && (
          <p className={styles.start}>
            <Link href={`/record/${id}`} className={cta.link}>
              Your record
            </Link>
            <span>You have finished {PATH_WORDS[path]}.</span>
          </p>
        )}
        {path ? <AfterPath own={path} /> : <AfterPart part={part} />}
        <Objectives title="You can now" cards={known} />
        <Objectives title="Still to learn" cards={left} />
        <ReviewSection />
      </main>
    </>
  )
}

function Objectives({ title, cards }: { title: string; cards: readonly LessonCard[] }) {
  const glossary = useGlossary()
  if (cards.length === 0) return null
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      <ul className={styles.objectives}>
        {cards.map((card) => (
          <li key={card.id}>
            <Link href={`/lesson/${card.id}`}>{card.title}</Link>
            <ul>
              {(glossary?.objectives[card.id] ?? []).map((objective) => (
                <li key={objective}>{objective}</li>
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </section>
  )
}
