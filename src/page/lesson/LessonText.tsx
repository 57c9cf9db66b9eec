import { Suspense, useMemo, type ComponentProps } from 'react'
import type { Lesson, ProseSection } from '../../contract/lesson.ts'
import { OpeningHeading } from './OpeningHeading.tsx'
import styles from '../design/Prose.module.css'
import { sectionsHtml, textHtml } from './text/text-html.ts'
import { lazyOptional } from '../design/lazy.tsx'
import { afterIdleWork } from '../shared/idle.ts'

/** [U18] No part of a lesson's first load. */
const Figures = lazyOptional(async () => {
  await afterIdleWork()
  return import('./Figures.tsx')
}, 'The figures')

/** Renders only a lesson's text. */
export function LessonText({ lesson, children, ...article }: { lesson: Lesson } & ComponentProps<'article'>) {
  const html = useMemo(() => textHtml(lesson), [lesson])
  return (
    <article className={styles.prose} tabIndex={-1} aria-label="Lesson text" data-print="" {...article}>
      {children}
      <OpeningHeading title={lesson.title} language={lesson.language} />
      <div dangerouslySetInnerHTML={{ __html: html }} />
      <Suspense>{lesson.figures && <Figures lesson={lesson} />}</Suspense>
    </article>
  )
}

/** Safe HTML in sections; the first has no heading of its own if its title is `untitled`. */
export const Sections = ({ sections, untitled }: { sections: readonly ProseSection[]; untitled: string }) => (
  <div dangerouslySetInnerHTML={{ __html: sectionsHtml(sections, untitled) }} />
)
