import { Link } from 'wouter'
import { countText } from '../../views/reducers/units.ts'
import { findUnmetRequirements, type Award } from './stores/awards.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { LessonBar } from '../course/LessonBar.tsx'
import styles from './certificate.module.css'

/** Says what the learner still has to do for a certificate. */
export function Missing({ award }: { award: Award }) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const { unfinished, withoutWork } = findUnmetRequirements(award, byLesson)
  const { kind, covers, cards } = award
  const { school } = useAppStores()
  if (school && cards.some(({ isExam }) => isExam))
    return (
      <p>
        This school grades its exams itself, so you earn a signed certificate instead. To ask for it, open one of{' '}
        <Link href="/school">your classes</Link>.
      </p>
    )
  return (
    <>
      {unfinished.length > 0 && kind === 'exam' && (
        <p>
          Pass <Link href={`/lesson/${cards[0]!.id}`}>{cards[0]!.title}</Link> to earn this certificate, which shows
          your points. You do not have to finish the lessons first, and can take the exam as often as you like.
        </p>
      )}
      {unfinished.length > 0 && kind === 'course' && (
        <>
          <LessonBar cards={cards} />
          <p>
            Finish {covers?.path === 'core' ? 'the core path' : 'every lesson'} to earn this certificate. You have{' '}
            {countText(unfinished.length, 'lesson')} to go:
          </p>
          <Lessons cards={unfinished} />
        </>
      )}
      {withoutWork.length > 0 && (
        <>
          <p>
            A certificate includes your work. For the lessons below, this browser has your result but not your files.
            Open each lesson and press Check again.
            {withoutWork.some(({ isSitting }) => isSitting) &&
              ' For a drill or an exam, reopen the sitting in the browser in which you took it, or take it again.'}{' '}
            If you worked in another browser, you can also <Link href="/progress">load your progress</Link> from there.
          </p>
          <Lessons cards={withoutWork} />
        </>
      )}
    </>
  )
}

const SHOWN = 5

export function Lessons({ cards }: { cards: readonly LessonCard[] }) {
  const list = (some: readonly LessonCard[]) => (
    <ul className={styles.lessons}>
      {some.map(({ id, title }) => (
        <li key={id}>
          <Link href={`/lesson/${id}`}>{title}</Link>
        </li>
      ))}
    </ul>
  )
  return (
    <div>
      {list(cards.slice(0, SHOWN))}
      {cards.length > SHOWN && (
        <details>
          <summary>{cards.length - SHOWN} more</summary>
          {list(cards.slice(SHOWN))}
        </details>
      )}
    </div>
  )
}
