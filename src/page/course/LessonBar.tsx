import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import { useProgress } from '../shared/hooks.tsx'
import styles from './LessonBar.module.css'

/** A segment for each lesson: full once it is finished, half full once it is begun. Put the numbers beside it. */
export function LessonBar({ cards }: { cards: readonly LessonCard[] }) {
  const byLesson = useProgress((progress) => progress.byLesson)
  return (
    <span className={styles.bar} aria-hidden="true">
      {cards.map(({ id, title }) => (
        <span key={id} title={title} data-state={isComplete(byLesson[id]) ? 'finished' : byLesson[id] && 'begun'} />
      ))}
    </span>
  )
}
