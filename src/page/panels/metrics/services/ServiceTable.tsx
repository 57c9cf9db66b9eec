import { ArrowDown, ArrowUp, ChevronsUpDown } from 'lucide-react'
import { sortRows, type Column, type Order, type ServiceRow } from '../../../../views/metrics/service-table.ts'
import { durationText, numberText } from '../../../../views/reducers/index.ts'
import { valueText } from '../../charts/Legend.tsx'
import { useMetricsPanelState } from '../panel-state.ts'
import { errorsText, rateText } from './formats.ts'
import styles from './services.module.css'

const COLUMNS: readonly { id: Column; title: string; help: string; format(value: number): string }[] = [
  { id: 'requests', title: 'Requests', help: 'Requests that completed in this range', format: numberText },
  { id: 'rate', title: 'Rate', help: 'Requests per second over this range', format: rateText },
  { id: 'errors', title: 'Errors', help: 'The share of requests that got a 5xx or no response', format: errorsText },
  { id: 'p50', title: 'p50', help: 'The median: half of the requests took at most this long', format: durationText },
  { id: 'p95', title: 'p95', help: '95 % of requests took at most this long', format: durationText },
  { id: 'p99', title: 'p99', help: '99 % of requests took at most this long', format: durationText },
]

interface ServiceTableProps {
  caption: string
  rows: readonly ServiceRow[]
  /** The services of the lab. Any other is a host outside it. */
  inside: ReadonlySet<string>
  selected: string
}

/** A row for each service. A heading sorts by its column, and a row selects the service for the charts. */
export function ServiceTable({ caption, rows, inside, selected }: ServiceTableProps) {
  const [{ order }, remember] = useMetricsPanelState()
  return (
    <div className={styles.scroll}>
      <table className={styles.table}>
        <caption className="visually-hidden">{caption}</caption>
        <thead>
          <tr>
            <Heading id="service" title="Service" help="Select a service to see its charts" />
            {COLUMNS.map(({ id, title, help }) => (
              <Heading key={id} id={id} title={title} help={help} />
            ))}
          </tr>
        </thead>
        <tbody>
          {(order === null ? rows : sortRows(rows, order)).map(({ service, values, outliers, waiting }) => (
            <tr key={service} data-testid="service-metrics" onClick={() => remember({ service })}>
              <th scope="row">
                <button type="button" aria-pressed={service === selected}>
                  {service}
                </button>
                {!inside.has(service) && <small> outside the lab</small>}
                {waiting > 0 && <small className={styles.waiting}>{` ${numberText(waiting)} still waiting`}</small>}
              </th>
              {COLUMNS.map(({ id, format }) => (
                <td key={id}>
                  <Figure text={valueText(values[id], format)} outlier={outliers[id]} isError={id === 'errors'} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function Heading({ id, title, help }: { id: Order['by']; title: string; help: string }) {
  const [{ order }, remember] = useMetricsPanelState()
  const own = order?.by === id ? order : null
  const Arrow = own === null ? ChevronsUpDown : own.descending ? ArrowDown : ArrowUp
  // The largest figure is the interesting one, so numbers start in descending order.
  const sort = () => remember({ order: { by: id, descending: own === null ? id !== 'service' : !own.descending } })
  return (
    <th scope="col" aria-sort={own === null ? undefined : own.descending ? 'descending' : 'ascending'}>
      <button type="button" title={help} onClick={sort}>
        {title}
        <Arrow aria-hidden />
      </button>
    </th>
  )
}

function Figure({ text, outlier, isError }: { text: string; outlier: string | undefined; isError: boolean }) {
  if (outlier === undefined) return text
  return (
    <>
      <strong title={`Stands out: ${outlier}`} data-meaning={isError ? 'failed' : 'degraded'}>
        {text}
      </strong>
      <span className="visually-hidden">{` (${outlier})`}</span>
    </>
  )
}
