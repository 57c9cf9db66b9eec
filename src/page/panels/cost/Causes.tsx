import { CAUSE_WORDS, CAUSES, moneyText, type Bill, type Cause } from '../../../views/cost/index.ts'
import { shareText } from '../../../views/reducers/index.ts'
import styles from './cost.module.css'
import { paidCauses } from './cost-text.ts'

const WHY: Record<Cause, string> = {
  compute: 'memory × running time',
  requests: 'a price per call',
  starts: 'time to start environments',
  retries: 'repeated work',
  provisioned: 'environments kept warm',
  messages: 'calls to SQS, SNS and DynamoDB',
}

/** The colour of a cause is that of its line in the charts. */
export const getCauseInk = (cause: Cause): number => CAUSES.indexOf(cause)
const colourOf = (cause: Cause) => ({ background: `var(--series-${getCauseInk(cause) + 1})` })

/** What makes up the bill, without the free tier: one bar, and a line for each cause. */
export function Causes({ bill: { causes } }: { bill: Bill }) {
  const paid = paidCauses(causes)
  const all = paid.reduce((sum, cause) => sum + causes[cause], 0)
  return (
    <section aria-label="What you pay for">
      <div className={styles.bar} aria-hidden="true">
        {paid.map((cause) => (
          <i key={cause} title={CAUSE_WORDS[cause]} style={{ flexGrow: causes[cause] / all, ...colourOf(cause) }} />
        ))}
      </div>
      <ul className={styles.causes}>
        {paid.map((cause) => (
          <li key={cause}>
            <i style={colourOf(cause)} aria-hidden="true" />
            <span>
              {CAUSE_WORDS[cause]} <small>{WHY[cause]}</small>
            </span>
            <b>{moneyText(causes[cause])}</b>
            <span className={styles.share}>{shareText(causes[cause] / all)}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}
