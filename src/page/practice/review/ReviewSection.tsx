import { Link } from 'wouter'

/** Leads to the daily review from another page. */
export const ReviewSection = () => (
  <section aria-labelledby="daily-review">
    <h2 id="daily-review">Daily review</h2>
    <p>
      Ten minutes a day with what you have learned so far, just before you would forget it.{' '}
      <Link href="/review">Start today’s review</Link>
    </p>
  </section>
)
