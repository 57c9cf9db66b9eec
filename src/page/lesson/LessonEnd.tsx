import { Link } from 'wouter'
import type { LessonCard } from '../shared/stores/contract.ts'
import { useLesson } from '../lab/index.ts'
import { isFollowedByReview, type LessonPosition } from '../course/lesson-position.ts'
import { getPathEnd } from '../course/next-lesson.ts'
import { useLessonPosition } from '../course/use-lesson-position.ts'
import styles from './LessonEnd.module.css'

/** Links to the next steps at the end of the text. */
export function LessonEnd() {
  const place = useLessonPosition(useLesson().id)
  if (place === null) return null
  const end = getPathEnd(place.path)
  return (
    <nav className={styles.end} aria-label="Previous and next lessons">
      {place.previous !== undefined && <Way word="Previous" card={place.previous} />}
      <Onward place={place} />
      {place.next === undefined && (
        <Link href={end.path} className={styles.way}>
          <small>This was the last lesson</small>
          {end.button}
        </Link>
      )}
    </nav>
  )
}

function Onward({ place }: { place: LessonPosition }) {
  if (isFollowedByReview(place))
    return (
      <Link href={`/part/${place.part.id}/review`} className={styles.way}>
        <small>Next, a few minutes</small>Review of part {place.part.order}
      </Link>
    )
  return place.next && <Way word="Next" card={place.next} />
}

const Way = ({ word, card }: { word: string; card: LessonCard }) => (
  <Link href={`/lesson/${card.id}`} className={styles.way}>
    <small>
      {word}, {card.minutes} min
    </small>
    <span {...card.language}>{card.title}</span>
  </Link>
)
