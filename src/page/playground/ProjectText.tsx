import type { MouseEvent, ReactNode } from 'react'
import { useLessonStores } from '../lab/index.ts'
import { OpeningHeading } from '../lesson/OpeningHeading.tsx'
import { followProseLink } from '../lesson/prose-links.ts'
import { PANE_ATTRIBUTE } from '../workbench/panes.ts'
import styles from '../design/Prose.module.css'

/** The text beside the code of a project or a folder. Its links act on the lab. */
export function ProjectText({ name, children }: { name: string; children: ReactNode }) {
  const stores = useLessonStores()
  const onClick = (event: MouseEvent<HTMLElement>) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null
    if (link !== null && followProseLink(link, stores)) event.preventDefault()
  }
  const pane = { [PANE_ATTRIBUTE]: 'prose' }
  return (
    <article className={styles.prose} onClick={onClick} tabIndex={-1} aria-label={`About ${name}`} {...pane}>
      <OpeningHeading title={name} />
      {children}
    </article>
  )
}
