import { clockText, durationText, numberText, type ExchangeLookup } from '../../../views/reducers/index.ts'
import { classes, Mark } from '../../design/index.ts'
import { getOutcomeMeaning, getRequestOutcome, outcomeText, type SentRequest } from './history.ts'
import { outcomeWord } from './outcome-word.ts'
import { splitRequestUrl } from './shown-request.ts'
import styles from './Responses.module.css'

/** The number of latest requests to list; the event timeline has all of them. */
const LISTED = 60

/** The history: what was sent up to the moment in view, newest first. */
export function SentList({
  sent,
  shown,
  exchanges,
  onChoose,
}: {
  sent: readonly SentRequest[]
  shown: SentRequest
  exchanges: ExchangeLookup
  onChoose(request: SentRequest): void
}) {
  return (
    <section className={styles.history} aria-label="Sent requests">
      <h3>History{sent.length > LISTED && ` (latest ${LISTED} of ${numberText(sent.length)})`}</h3>
      <ol>
        {sent
          .slice(-LISTED)
          .reverse()
          .map((entry) => {
            const outcome = getRequestOutcome(entry, exchanges)
            const meaning = getOutcomeMeaning(outcome)
            const { method, url } = entry.request
            return (
              <li key={entry.seq}>
                <button type="button" aria-current={entry === shown} onClick={() => onChoose(entry)}>
                  <time>{clockText(entry.t)}</time>
                  <span className={styles.what} title={`${method} ${url}`}>
                    <span>{method}</span> {splitRequestUrl(url).path}
                  </span>
                  <span className={classes(styles.result, meaning !== null && styles[meaning])}>
                    {meaning !== null && <Mark meaning={meaning} />}
                    <span title={outcomeText(outcome)}>{outcomeWord(outcome)}</span>
                  </span>
                  <span className={styles.took}>{outcome.kind === 'waiting' ? '' : durationText(outcome.took)}</span>
                </button>
              </li>
            )
          })}
      </ol>
    </section>
  )
}
