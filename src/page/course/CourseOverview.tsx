import { Link } from 'wouter'
import { useProgress } from '../shared/hooks.tsx'
import styles from './CourseOverview.module.css'
import { LessonBar } from './LessonBar.tsx'
import type { CoursePart } from './lesson-position.ts'
import { finishedText, summariseProgress } from './next-lesson.ts'
import { onPath, usePath } from './use-path.ts'

/** How many lessons' titles stand in for the topics of a part that names none. */
const TITLES = 4

/** [U41] The whole course at a glance: each part with its subjects, and how far the learner is in it. */
export function CourseOverview({ parts }: { parts: readonly CoursePart[] }) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const { path } = usePath()
  return (
    <ol className={styles.parts} aria-label="The course at a glance">
      {parts.map(({ id, order, title, topics, cards, language }) => (
        <li key={id}>
          <Link href={`/part/${id}`}>
            <span>{order}</span> <bdi {...language}>{title}</bdi>
          </Link>
          <p>
            <bdi {...language}>{(topics ?? cards.slice(0, TITLES).map((card) => card.title)).join(' · ')}</bdi>
            {topics === undefined && cards.length > TITLES && ` · and ${cards.length - TITLES} more`}
          </p>
          <LessonBar cards={onPath(path, cards)} />
          <small>{finishedText(summariseProgress(onPath(path, cards), byLesson))}</small>
        </li>
      ))}
    </ol>
  )
}
