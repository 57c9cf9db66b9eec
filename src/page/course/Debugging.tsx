import { Link } from 'wouter'
import { useAppStores } from '../shared/hooks.tsx'
import styles from './Debugging.module.css'

const LESSON = '01-rest-apis/13-debugging'

/** That lesson's first bug, as the debugger shows it: each line with what it produced. */
const LINES = [
  ['price = price_of(new.items)', 'price = 45'],
  ['postage = postage_for(new.items)', 'postage = 4'],
  ['discount = discount_for(new.voucher)', 'discount = None'],
  ['total = price + postage - discount', 'raises TypeError'],
]

/** [DB9] Shows the debugger on the first page, if the course has the lesson that teaches it. */
export function Debugging() {
  const { cards } = useAppStores()
  const lesson = cards.find(({ id }) => id === LESSON)
  if (lesson === undefined) return null
  return (
    <section className={styles.debugging} aria-labelledby="debugging">
      <div>
        <h2 id="debugging">A debugger that steps backwards</h2>
        <p>
          Press Debug on a failed request or check, and see every line that ran, with its variables. Step back from an
          exception to its cause, or follow a call into the next service.
        </p>
        <Link href={`/lesson/${LESSON}`}>Try the debugger in {lesson.minutes} minutes</Link>
      </div>
      <pre role="img" aria-label="Four lines with their values. The third sets discount to None, and the fourth fails.">
        {LINES.map(([code, value]) => (
          <span key={code}>
            {code} <i>{value}</i>
          </span>
        ))}
      </pre>
    </section>
  )
}
