import type { ReactNode } from 'react'
import { placeText } from '../course/lesson-position.ts'
import { usePathName } from '../course/use-path-name.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { useAppStores } from '../shared/hooks.tsx'
import styles from '../workbench/Header.module.css'

/** A name that is cut to "4…" says nothing, so its room goes to the lesson's title. */
function hideUnlessWhole(part: HTMLElement): () => void {
  const fit = () => {
    part.hidden = false
    part.hidden = part.scrollWidth > part.clientWidth
  }
  const observer = new ResizeObserver(fit)
  observer.observe(part.parentElement!)
  void document.fonts.ready.then(fit)
  return () => observer.disconnect()
}

export function LessonTitle({
  lesson: { id, part, title, language },
  children,
}: {
  lesson: Pick<Lesson, 'id' | 'part' | 'title' | 'language'>
  children?: ReactNode
}) {
  const place = placeText(useAppStores().cards, id, usePathName())
  return (
    <div className={styles.crumbs}>
      <span key={title} ref={hideUnlessWhole} className={styles.part} title={part.title} {...part.language}>
        {part.order > 0 ? `${part.order} ${part.title}` : part.title}
      </span>
      <span className={styles.slash} aria-hidden="true">
        /
      </span>
      <h1 className={styles.title} title={title} {...language}>
        {title}
      </h1>
      {place !== '' && <span className={styles.place}>{place}</span>}
      {children}
    </div>
  )
}
