import { useCallback } from 'react'
import { Link } from 'wouter'
import { useLoaded } from '../shared/use-loaded.ts'
import { useUnfinished } from '../course/use-unfinished.ts'
import styles from './Home.module.css'

/** What the daily review has for today. */
export function ReviewsDue() {
  const review = useUnfinished((unfinished) => unfinished.review)
  const { data: due, problem } = useLoaded(
    useCallback(
      async () =>
        review === null || review === 'failed' ? undefined : (await import('./reviews-due.ts')).reviewsText(review),
      [review],
    ),
  )
  return (
    <section aria-labelledby="reviews">
      <h2 id="reviews">Daily review</h2>
      {problem !== '' || review === 'failed' ? (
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
