import { isAlerting } from '../../../../contract/prometheus-rules.ts'
import type { AlertState } from '../../../../contract/alerts.ts'
import type { Ns } from '../../../../lib/time.ts'
import { useLessonStores, useRun } from '../../../lab/index.ts'
import { alerts, alertStateAt, clockText, durationText } from '../../../../views/reducers/index.ts'
import type { AlertView, TimeRange } from '../../../../views/reducers/index.ts'
import { Mark, type Meaning } from '../../../design/index.ts'
import { useWholeView, type Moment } from '../../../workbench/time/moment.ts'
import { tickText } from '../../timebar/draw-axis.ts'
import { ticks } from '../../timebar/scale.ts'
import { NoData } from '../../charts/NoData.tsx'
import { useShownRange } from '../../charts/shown-range.ts'
import styles from './alerts.module.css'

const MEANINGS: Record<AlertState, Meaning> = { firing: 'failed', pending: 'degraded', inactive: 'healthy' }
const ORDER: readonly AlertState[] = ['firing', 'pending', 'inactive']

/** Whether the panel has anything to say of alerts: in the lab's rules, or in the log. */
export function useHasAlerts(moment: Moment): boolean {
  const names = useRuleNames()
  return useWholeView(alerts, moment).all.length > 0 || names.length > 0
}

function useRuleNames(): string[] {
  const lab = useRun((run) => run.lab)
  return (lab?.services ?? []).flatMap(
    ({ prometheus }) =>
      prometheus?.groups.flatMap(({ rules }) => rules.filter(isAlerting).map(({ alert }) => alert)) ?? [],
  )
}

/** Each alert with its states over time. */
export function AlertsView({ moment }: { moment: Moment }) {
  const { all } = useWholeView(alerts, moment)
  const range = useShownRange(moment.end)
  const quiet = [...new Set(useRuleNames())].filter((name) => !all.some((alert) => alert.name === name))
  const sorted = all.toSorted(
    (a, b) => ORDER.indexOf(alertStateAt(a, moment.now)) - ORDER.indexOf(alertStateAt(b, moment.now)),
  )
  const marks = ticks(range, 5)
  return (
    <div className={styles.alerts}>
      {all.length === 0 && (
        <NoData title="All quiet">
          An alert appears here as soon as its expression has a result. To test one, make requests fail or slow down.
        </NoData>
      )}
      {all.length > 0 && (
        <div className={styles.axis} aria-hidden="true">
          {marks.at
            .filter((t) => t < range.to - marks.step / 2)
            .map((t) => (
              <span key={t} style={{ left: `${shareOf(range, t)}%` }}>
                {tickText(t, marks.step, range)}
              </span>
            ))}
        </div>
      )}
      <ul>
        {sorted.map((alert) => (
          <Alert key={`${alert.name} ${JSON.stringify(alert.labels)}`} alert={alert} range={range} moment={moment} />
        ))}
      </ul>
      {quiet.length > 0 && <p className={styles.quiet}>{`Never active so far: ${quiet.join(', ')}.`}</p>}
    </div>
  )
}

function Alert({ alert, range, moment }: { alert: AlertView; range: TimeRange; moment: Moment }) {
  const { ui } = useLessonStores()
  const state = alertStateAt(alert, moment.now)
  const labels = Object.entries(alert.labels).filter(([name]) => name !== 'alertname')
  const summary = alert.annotations['summary'] ?? alert.annotations['description'] ?? ''
  const spans = alert.spans.filter(
    ({ state, from, to }) => state !== 'inactive' && from <= range.to && (to ?? moment.end) >= range.from,
  )
  return (
    <li className={styles.alert}>
      <header>
        <h3>{alert.name}</h3>
        <span data-meaning={MEANINGS[state]}>
          <Mark meaning={MEANINGS[state]} /> {state}
        </span>
      </header>
      <p>
        {labels.map(([name, value]) => (
          <code key={name}>{`${name}="${value}"`}</code>
        ))}
      </p>
      {summary !== '' && <p>{summary}</p>}
      {spans.length === 0 && <p>Not active in this time range. Zoom out on the time bar to see when it was active.</p>}
      <div className={styles.track} hidden={spans.length === 0}>
        {spans.map(({ state, from, to, seq, value }) => {
          const until: Ns = to ?? moment.end
          const title = `${state} from ${clockText(from)} for ${durationText(until - from)}, value ${value}`
          return (
            <button
              key={seq}
              type="button"
              title={title}
              aria-label={`Return to ${title}`}
              data-state={state}
              style={{
                left: `${shareOf(range, from)}%`,
                width: `${Math.max(0.5, shareOf(range, until) - shareOf(range, from))}%`,
              }}
              onClick={() => ui.getState().select(seq, from)}
            >
              {state}
            </button>
          )
        })}
        <i style={{ left: `${shareOf(range, moment.now)}%` }} />
      </div>
    </li>
  )
}

const shareOf = ({ from, to }: TimeRange, t: Ns): number => Math.max(0, Math.min(100, ((t - from) / (to - from)) * 100))
