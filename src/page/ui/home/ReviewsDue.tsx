import { useCallback } from 'react'
import { Link } from 'wouter'
import { useAppStores, useProgress } from '../../stores/index.ts'
import styles from './Home.module.css'
import { useLoaded } from './use-loaded.ts'

/** What the daily review has for today. */
export function ReviewsDue() {
  const stores = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const due = useLoaded(
    useCallback(async () => (await import('./reviews-due.ts')).describeReviews(stores, byLesson), [stores, byLesson]),
  )
  return (
    <section aria-labelledby="reviews">
      <h2 id="reviews">Daily review</h2>
      {due === 'failed' ? (
        <p>Your reviews could not be loaded. Reload the page to try again.</p>
      ) : due === null ? (
        <p>Looking for today’s items…</p>
      ) : (
        <>
          <p className={styles.figure}>{due.figure}</p>
          <p>{due.detail}</p>
          {due.isDue && <Link href="/review">Start today’s review</Link>}
        </>
      )}
    </section>
  )
}
