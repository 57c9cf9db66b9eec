import { useEffect } from 'react'
import type { ManualPage } from '../../../contract/manual.ts'
import { useTitle } from '../../shared/use-title.ts'
import { atHeading } from '../../../lib/manual.ts'
import styles from './Manual.module.css'

/** A page with fewer headings needs no outline. */
const OUTLINE_FROM = 4

/** The prefix keeps a heading such as "Root" apart from the page's own ids. */
const idOf = (anchor: string): string => `manual-${anchor}`

/** One page of the manual, opened at the heading with this anchor. */
export function Article({ page, anchor }: { page: ManualPage; anchor: string }) {
  const top = page.sections[0]!
  useTitle(top.title)
  useEffect(() => {
    const heading = anchor === top.id ? null : document.getElementById(idOf(anchor))
    if (heading) heading.scrollIntoView()
    else scrollTo(0, 0)
    const start = heading ?? document.getElementById(idOf(top.id))
    start?.focus({ preventScroll: true })
  }, [anchor, top])
  return page.sections.map(({ id, level, title, html }) => {
    const Heading = `h${level}` as 'h1'
    return (
      <section key={id}>
        <Heading id={idOf(id)} tabIndex={-1}>
          {title}
        </Heading>
        {id === top.id && <Outline page={page} />}
        <div dangerouslySetInnerHTML={{ __html: html }} />
      </section>
    )
  })
}

function Outline({ page }: { page: ManualPage }) {
  const headings = page.sections.filter(({ level }) => level === 2)
  if (headings.length < OUTLINE_FROM) return null
  return (
    <details className={styles.outline}>
      <summary>On this page</summary>
      <nav aria-label="On this page">
        {headings.map(({ id, title }) => (
          <a key={id} href={`#${atHeading(page.route, id)}`}>
            {title}
          </a>
        ))}
      </nav>
    </details>
  )
}
