import type { ReactNode } from 'react'
import { placeText } from '../course/lesson-position.ts'
import { usePathName } from '../course/use-path-name.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { useAppStores } from '../../stores/index.ts'
import styles from '../workbench/Header.module.css'

export function LessonTitle({
  lesson: { id, part, title },
  children,
}: {
  lesson: Pick<Lesson, 'id' | 'part' | 'title'>
  children?: ReactNode
}) {
  const place = placeText(useAppStores().cards, id, usePathName())
  return (
    <div className={styles.crumbs}>
      <span className={styles.part} title={part.title}>
        {part.order > 0 ? `${part.order} ${part.title}` : part.title}
      </span>
      <span className={styles.slash} aria-hidden="true">
        /
      </span>
      <h1 className={styles.title} title={title}>
        {title}
      </h1>
      {place !== '' && <span className={styles.place}>{place}</span>}
      {children}
    </div>
  )
}
