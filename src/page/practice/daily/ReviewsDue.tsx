import { useCallback } from 'react'
import { Link } from 'wouter'
import { useStore } from 'zustand/react'
import { useAppStores } from '../../shared/hooks.tsx'
import { useLoaded } from '../../shared/use-loaded.ts'
import type { ReviewApp } from './stores/daily-review.ts'
import { dueReviewOf } from './stores/due.ts'

/** What the daily review has for today. */
export function ReviewsDue({ figureClass }: { figureClass: string | undefined }) {
  const { review } = useStore(dueReviewOf(useAppStores<ReviewApp>()))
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
          <p className={figureClass}>{due.figure}</p>
          <p>{due.detail}</p>
          {due.isDue && <Link href="/review">Start today’s review</Link>}
        </>
      )}
    </section>
  )
}
