import type { ReactNode } from 'react'
import { Link, useRoute } from 'wouter'
import { useAppStores } from '../../shared/hooks.tsx'
import { Brand } from '../../shared/Brand.tsx'
import { ThemeButton } from '../../shared/ThemeButton.tsx'
import { useFocusOnArrival } from '../../shared/use-focus-on-arrival.ts'
import { CourseSearch } from './CourseSearch.tsx'
import styles from './CourseHeader.module.css'

/** The header of all pages except lessons. */
export function CourseHeader() {
  useFocusOnArrival()
  const { cards, school } = useAppStores()
  const hasIncident = cards.some(({ daily, hasIncidents }) => daily ?? (hasIncidents && !school))
  return (
    <header className={styles.top}>
      <Brand />
      <CourseSearch />
      <ThemeButton />
      <nav className={styles.pages} aria-label="Course">
        <PageLink href="/playground">Playground</PageLink>
        {hasIncident && (
          <PageLink href="/today">
            Incident<span className={styles.rest}> of the day</span>
          </PageLink>
        )}
        <PageLink href="/review">Daily review</PageLink>
        <PageLink href="/progress">Progress</PageLink>
        <PageLink href="/glossary">Glossary</PageLink>
        <PageLink href="/manual">Manual</PageLink>
        {school && <PageLink href="/school">{school.store.getState().account ? 'School' : 'Sign in'}</PageLink>}
      </nav>
    </header>
  )
}

function PageLink({ href, children }: { href: string; children: ReactNode }) {
  const [isHere] = useRoute(href)
  return (
    <Link href={href} className={styles.link} aria-current={isHere ? 'page' : undefined}>
      {children}
    </Link>
  )
}
