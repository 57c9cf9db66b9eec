import { plural } from '../../../lib/plural.ts'
import { useProgress } from '../../shared/hooks.tsx'
import type { DefenceResult } from '../../shared/stores/ports.ts'
import { Button } from '../../design/Button.tsx'
import review from '../review/Review.module.css'
import { Caveats } from './Caveats.tsx'
import styles from './DefencePage.module.css'
import { Onward } from './Onward.tsx'

/** The rules. The first challenges are drawn while the learner reads them. */
export function Introduction({ id, total, onBegin }: { id: string; total: number; onBegin(): void }) {
  const results = useProgress(({ byLesson }) => byLesson[id]?.defences)
  return (
    <div className={styles.narrow}>
      <p className={review.text}>
        Your files pass the checks. A defence shows how well you understand them: the lab makes small changes to the
        lines that you wrote, and sets you {plural(total, 'challenge')}, worth a point each.
      </p>
      <dl className={styles.kinds}>
        <dt>Review it</dt>
        <dd>
          A change arrives as a pull request. Approve it if it is harmless. If it is not, predict what callers will see,
          and prove it in the lab. Approving a bug, or blocking a harmless change, costs a point.
        </dd>
        <dt>Catch it</dt>
        <dd>Write tests that pass on your code, and fail on a bug that you have not seen.</dd>
      </dl>
      <p className={review.text}>
        There is no time limit, and your own files stay as they are. Every answer is final. If you leave, you can resume
        where you stopped.
      </p>
      <Caveats />
      <Onward id={id} isQuiet>
        <Button variant="primary" onPress={onBegin}>
          Begin the defence
        </Button>
      </Onward>
      {results && <Results results={results} />}
    </div>
  )
}

const Results = ({ results }: { results: readonly DefenceResult[] }) => (
  <section aria-labelledby="results">
    <h2 id="results" className={review.subheading}>
      Your earlier defences
    </h2>
    <ul className={review.list}>
      {results.toReversed().map(({ at, score, challenges }) => (
        <li key={at}>
          <b>
            {score} of {challenges}
          </b>
          , on {new Date(at).toLocaleDateString('en-GB', { dateStyle: 'long' })}
        </li>
      ))}
    </ul>
  </section>
)
