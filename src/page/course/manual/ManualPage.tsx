import { useState } from 'react'
import manual from 'virtual:manual'
import { useHashLocation } from 'wouter/use-hash-location'
import { MANUAL_SEARCH } from '../../../lib/manual.ts'
import { CourseHeader } from '../header/CourseHeader.tsx'
import { classes } from '../../design/classes.ts'
import prose from '../../design/Prose.module.css'
import { Article } from './Article.tsx'
import { Contents } from './Contents.tsx'
import styles from './Manual.module.css'
import { Results } from './Results.tsx'
import { percentDecode } from '../../../lib/percent-decode.ts'

/** [U43] The conformance report has a short address of its own. */
const ALIASES: Record<string, string> = { '/accessibility': '/manual/teaching/accessibility' }

/** The docs of the version that built this site. A search is part of the address, so Back returns to its results. */
export default function ManualPage() {
  const [encoded, navigate] = useHashLocation()
  const address = ALIASES[encoded] ?? percentDecode(encoded)
  const query = address.startsWith(MANUAL_SEARCH) ? address.slice(MANUAL_SEARCH.length) : null
  const [route = '', anchor = ''] = address.replace(/\/$/, '').split('/:')
  const page = manual.pages.find((one) => one.route === route)
  // On a phone, the contents close when the reader leaves the address at which they were opened.
  const [openAt, setOpenAt] = useState('')
  const isOpen = openAt === address
  return (
    <>
      <CourseHeader />
      <div className={styles.manual}>
        <div className={styles.side}>
          <div role="search" className={styles.search}>
            <input
              type="search"
              aria-label="Search the manual"
              placeholder="Search the manual"
              value={query ?? ''}
              onChange={({ target }) =>
                navigate(MANUAL_SEARCH + encodeURIComponent(target.value), { replace: query !== null })
              }
            />
            <button type="button" aria-expanded={isOpen} onClick={() => setOpenAt(isOpen ? '' : address)}>
              Contents
            </button>
          </div>
          <Contents route={route} isOpen={isOpen} />
        </div>
        <main className={classes(prose.prose, styles.text)}>
          {query === null ? (
            <>
              {!page && <p role="status">The manual has no such page. Search for the topic, or choose a page below.</p>}
              <Article key={route} page={page ?? manual.pages[0]!} anchor={page ? anchor : ''} />
            </>
          ) : (
            <Results query={query} />
          )}
        </main>
      </div>
    </>
  )
}
