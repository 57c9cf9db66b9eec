import { isAlerting } from '../../../../contract/prometheus-rules.ts'
import { listProcessNames } from '../../../../contract/lab.ts'
import { useRun } from '../../../lab/index.ts'
import styles from './explore.module.css'

const OF_NETWORK: readonly [string, string][] = [
  ['Requests per second, by service', 'sum by (job) (rate(http_server_request_duration_seconds_count[10s]))'],
  [
    'Share of errors',
    'sum(rate(http_client_request_duration_seconds_count{error_type!=""}[10s])) / sum(rate(http_client_request_duration_seconds_count[10s]))',
  ],
  [
    '95th percentile latency, by service',
    'histogram_quantile(0.95, sum by (job, le) (rate(http_server_request_duration_seconds_bucket[10s])))',
  ],
]
const OF_PROMETHEUS: readonly [string, string][] = [
  ['Which services Prometheus can reach', 'up'],
  ['Number of series, by service', 'scrape_samples_scraped'],
  ['All metrics, by name', 'count by (__name__) ({__name__!=""})'],
]

/** Where nothing has been asked yet. */
export function Examples({ source, onChoose }: { source: string; onChoose(expression: string): void }) {
  const server = useRun((run) => run.lab)?.services.find((service) => listProcessNames(service).includes(source))
  const rules = server?.prometheus?.groups.flatMap((group) => group.rules) ?? []
  const recorded = [...new Set(rules.flatMap((rule) => (isAlerting(rule) ? [] : [rule.record])))]
  const examples =
    source === '' ? OF_NETWORK : [...recorded.map((name) => ['Recording rule', name] as const), ...OF_PROMETHEUS]
  return (
    <div className={styles.examples}>
      <p>No query yet. Write an expression, or start with one of these:</p>
      <ul>
        {examples.map(([title, expression]) => (
          <li key={expression}>
            <button type="button" onClick={() => onChoose(expression)}>
              <span>{title}</span>
              <code>{expression}</code>
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}
