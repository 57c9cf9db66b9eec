import type { ReactNode } from 'react'
import { placeText } from '../course/lesson-position.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { useLessonPosition } from '../course/use-lesson-position.ts'
import styles from '../workbench/Header.module.css'

export function LessonTitle({
  lesson: { id, part, title },
  children,
}: {
  lesson: Pick<Lesson, 'id' | 'part' | 'title'>
  children?: ReactNode
}) {
  const place = useLessonPosition(id)
  return (
    <div className={styles.crumbs}>
      <span className={styles.part}>{part.order > 0 ? `${part.order} ${part.title}` : part.title}</span>
      <span className={styles.slash} aria-hidden="true">
        /
      </span>
      <h1 className={styles.title} title={title}>
        {title}
      </h1>
      {place !== null && <span className={styles.place}>{placeText(place)}</span>}
      {children}
    </div>
  )
}
