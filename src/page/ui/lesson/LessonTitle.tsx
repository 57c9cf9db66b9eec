import type { ReactNode } from 'react'
import { placeText } from '../course/lesson-position.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { useAppStores, useSettings } from '../../stores/index.ts'
import styles from '../workbench/Header.module.css'

export function LessonTitle({
  lesson: { id, part, title },
  children,
}: {
  lesson: Pick<Lesson, 'id' | 'part' | 'title'>
  children?: ReactNode
}) {
  const corePath = useSettings((settings) => settings.corePath)
  const place = placeText(useAppStores().cards, id, corePath)
  return (
    <div className={styles.crumbs}>
      <span className={styles.part}>{part.order > 0 ? `${part.order} ${part.title}` : part.title}</span>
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
