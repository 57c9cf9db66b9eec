import { useMemo, type ComponentProps } from 'react'
import type { Lesson, ProseSection } from '../../contract/lesson.ts'
import { OpeningHeading } from './OpeningHeading.tsx'
import styles from '../design/Prose.module.css'
import { sectionsHtml, textHtml } from './text/text-html.ts'

/** Renders only a lesson's text. */
export function LessonText({ lesson, children, ...article }: { lesson: Lesson } & ComponentProps<'article'>) {
  const html = useMemo(() => textHtml(lesson), [lesson])
  return (
    <article className={styles.prose} tabIndex={-1} aria-label="Lesson text" data-print="" {...article}>
      {children}
      <OpeningHeading title={lesson.title} />
      <div dangerouslySetInnerHTML={{ __html: html }} />
    </article>
  )
}

/** Safe HTML in sections; the first has no heading of its own if its title is `untitled`. */
export const Sections = ({ sections, untitled }: { sections: readonly ProseSection[]; untitled: string }) => (
  <div dangerouslySetInnerHTML={{ __html: sectionsHtml(sections, untitled) }} />
)
