import { useDeferredValue, useEffect, useMemo } from 'react'
import manual from 'virtual:manual'
import { plural } from '../../../lib/plural.ts'
import { ExplanationCard } from '../search/ExplanationCard.tsx'
import { findExplanation } from '../search/explanations/find.ts'
import { findClosest, findInTexts, isLongEnough, correctSpelling } from '../../../lib/search-text.ts'
import { useTitle } from '../../shared/use-title.ts'
import { atHeading } from '../../../lib/manual.ts'
import styles from './Manual.module.css'

const MAX_RESULTS = 40

function textOf(html: string): string {
  const template = document.createElement('template')
  template.innerHTML = html
  return template.content.textContent.replace(/\s+/g, ' ').trim()
}

/** The pages in the form that the lessons' search takes. The index only repeats their titles. */
const searchTexts = () =>
  manual.pages.slice(1).map(({ route, sections }) => ({
    lesson: route,
    sections: sections.map(({ id, title, html }) => ({ id, title, text: textOf(html) })),
  }))

function search(texts: ReturnType<typeof searchTexts>, query: string) {
  if (!isLongEnough(query)) return { hits: [], summary: 'Type at least three letters.' }
  for (const spell of [() => query, () => correctSpelling(texts, query)]) {
    const words = spell()
    const hits = findInTexts(texts, words, MAX_RESULTS)
    const count = `${hits.length === MAX_RESULTS ? 'The first ' : ''}${plural(hits.length, 'result')}`
    if (hits.length > 0) return { hits, summary: `${count} for “${words}”` }
  }
  const hits = findClosest(texts, query)
  if (hits.length > 0) return { hits, summary: `No section has every word of “${query}”. Closest matches:` }
  return { hits: [], summary: `No results for “${query}”. Try fewer or different words.` }
}

/** [K39] Under an explanation, near misses would only distract. */
function searchBeside(texts: ReturnType<typeof searchTexts>, query: string) {
  const hits = findInTexts(texts, query, MAX_RESULTS)
  const more = hits.length > 0 ? ` and ${plural(hits.length, 'other result')}` : ''
  return { hits, summary: `An explanation${more} for “${query}”` }
}

export function Results({ query }: { query: string }) {
  useTitle('Search the manual')
  const texts = useMemo(() => searchTexts(), [])
  const typed = useDeferredValue(query.trim())
  const explanation = findExplanation(typed)
  const { hits, summary } = useMemo(
    () => (explanation ? searchBeside(texts, typed) : search(texts, typed)),
    [explanation, texts, typed],
  )
  useEffect(() => void scrollTo(0, 0), [])
  return (
    <>
      <h1>Search the manual</h1>
      <p role="status">{summary}</p>
      {explanation && <ExplanationCard explanation={explanation} />}
      <ol className={styles.results}>
        {hits.map(({ lesson: route, section, title, snippet }) => {
          const page = manual.pages.find((one) => one.route === route)!.sections[0]!.title
          return (
            <li key={`${route}:${section}`}>
              <a href={`#${atHeading(route, section)}`}>{page === title ? title : `${page}: ${title}`}</a>
              <p>{snippet}</p>
            </li>
          )
        })}
      </ol>
    </>
  )
}
