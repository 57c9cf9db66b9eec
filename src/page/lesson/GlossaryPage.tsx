import { Link } from 'wouter'
import type { GlossaryTerm } from '../shared/stores/contract.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { useGlossary } from '../course/use-glossary.ts'
import { useHeadingOfAddress } from './early/use-heading-of-address.ts'
import { useTitle } from '../shared/use-title.ts'
import styles from './GlossaryPage.module.css'

/** Every term of the course, with the lessons that use it. */
export function GlossaryPage() {
  useTitle('Glossary')
  const terms = useGlossary()?.terms
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <h1>Glossary</h1>
        <p className={styles.lede}>
          The terms used in this course. In a lesson, select a term’s first use to see its definition.
        </p>
        {terms?.length === 0 && <p>The glossary is empty or could not be loaded. Reload the page to try again.</p>}
        {terms !== undefined && terms.length > 0 && <Terms terms={terms} />}
      </main>
    </>
  )
}

function Terms({ terms }: { terms: GlossaryTerm[] }) {
  const { cards } = useAppStores()
  useHeadingOfAddress('/glossary')
  return (
    <dl className={styles.terms}>
      {terms
        .toSorted((a, b) => a.term.localeCompare(b.term))
        .map(({ id, formerId, term, means, lessons, language }) => (
          <div key={term} className={styles.term}>
            <dt id={id} data-former-id={formerId} tabIndex={-1} {...language}>
              {term}
            </dt>
            <dd>
              <div {...language}>{means}</div>
              {lessons.length > 0 && (
                <p className={styles.uses}>
                  Lessons:{' '}
                  {cards
                    .filter(({ id }) => lessons.includes(id))
                    .map((card, i) => (
                      <span key={card.id}>
                        {i > 0 && ', '}
                        <Link href={`/lesson/${card.id}`} {...card.language}>
                          {card.title}
                        </Link>
                      </span>
                    ))}
                </p>
              )}
            </dd>
          </div>
        ))}
    </dl>
  )
}
