import { hasSucceeded } from '../../../contract/reach.ts'
import type { Reach } from '../../../contract/workload.ts'
import { countText } from '../../../views/reducers/units.ts'
import { Mark, type Meaning } from '../../design/index.ts'
import styles from './Breaks.module.css'

const RESULTS: Record<Reach['result'], { meaning: Meaning; before: string }> = {
  failed: { meaning: 'failed', before: '' },
  reached: { meaning: 'healthy', before: '' },
  once: { meaning: 'healthy', before: 'Sent only before the faults: ' },
  skipped: { meaning: 'degraded', before: 'Not sent: ' },
}
const ORDER = Object.keys(RESULTS)

/** [E21] What each endpoint gets without faults. It is open if any fails, because the search then tells less. */
export function Endpoints({ reach }: { reach: readonly Reach[] }) {
  if (reach.length === 0) return null
  const good = reach.filter(hasSucceeded)
  return (
    <details className={styles.tried} open={reach.some(({ result }) => result === 'failed')}>
      <summary>
        Without faults, {good.length} of {countText(reach.length, 'endpoint')} succeeded
      </summary>
      <div role="list" aria-label="Endpoints" className={styles.endpoints}>
        {reach
          .toSorted((a, b) => ORDER.indexOf(a.result) - ORDER.indexOf(b.result))
          .map(({ endpoint, result, status, detail }, i) => (
            <div role="listitem" key={i}>
              <Mark meaning={RESULTS[result].meaning} size={8} />
              <span>
                <b>
                  {status > 0 && `${status} `}
                  {endpoint.replace('http://', '')}
                </b>{' '}
                {RESULTS[result].before + detail}
              </span>
            </div>
          ))}
      </div>
    </details>
  )
}
