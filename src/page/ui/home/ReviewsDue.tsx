import { useCallback } from 'react'
import { Link } from 'wouter'
import { useAppStores, useProgress } from '../../stores/index.ts'
import { useLoaded } from '../common/use-loaded.ts'
import styles from './Home.module.css'

/** What the daily review has for today. */
export function ReviewsDue() {
  const stores = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const { data: due, problem } = useLoaded(
    useCallback(async () => (await import('./reviews-due.ts')).describeReviews(stores, byLesson), [stores, byLesson]),
  )
  return (
    <section aria-labelledby="reviews">
      <h2 id="reviews">Daily review</h2>
      {problem !== '' ? (
        <p>Your reviews could not be loaded. Reload the page to try again.</p>
      ) : due === undefined ? (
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
