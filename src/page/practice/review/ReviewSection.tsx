import { Link } from 'wouter'

/** Leads to the daily review from another page. */
export const ReviewSection = () => (
  <section aria-labelledby="daily-review">
    <h2 id="daily-review">Daily review</h2>
    <p>
      Spend ten minutes a day reviewing what you have learned, just before you are likely to forget it.{' '}
      <Link href="/review">Start today’s review</Link>
    </p>
  </section>
)
