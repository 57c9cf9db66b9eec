import { Labels, NAME } from '../promql/labels.ts'
import type { Sample } from '../promql/series.ts'
import { query, RuleError, type RuleContext } from './context.ts'
import type { AlertingRule, RuleGroup } from '../../contract/prometheus-rules.ts'
import type { ActiveAlert, RuleState } from './state.ts'
import { expandText } from './template/expand.ts'

/** One evaluation of a rule. `isRestored`: the series ALERTS is written. */
interface Evaluation {
  group: RuleGroup
  time: number
  isRestored: boolean
}

/** Alertmanagers still hear of an alert for so long after its end, in ms. */
const RESOLVED_RETENTION = 15 * 60_000
/** Alertmanagers hear again of an alert that fires after this time, in ms. */
const RESEND_DELAY = 60_000

/** Brings the alerts of a rule up to date, and gives their series. Source: Eval of Prometheus' rules/alerting.go */
export function evaluateAlerts(
  rule: AlertingRule,
  state: RuleState,
  evaluation: Evaluation,
  context: RuleContext,
): Sample[] {
  const { group, time } = evaluation
  const found = find(rule, evaluation, context)
  const before = new Map([...state.alerts.values()].map((alert) => [alert, alert.state]))
  for (const [key, alert] of found) {
    const known = state.alerts.get(key)
    if (known && known.state !== 'inactive')
      Object.assign(known, { value: alert.value, annotations: alert.annotations })
    else state.alerts.set(key, alert)
  }
  const active = [...state.alerts]
    .filter(([key, alert]) =>
      found.has(key) ? holds(rule, alert, time) : keeps(rule, alert, time, () => state.alerts.delete(key)),
    )
    .map(([, alert]) => alert)
  const isTooMany = group.limit > 0 && active.length > group.limit
  for (const alert of new Set([...before.keys(), ...state.alerts.values()])) {
    const now = isTooMany ? 'inactive' : alert.state
    if (now !== (before.get(alert) ?? 'inactive')) context.changed(rule, alert, now)
  }
  if (isTooMany) {
    state.alerts.clear()
    throw new RuleError(`exceeded limit of ${group.limit} with ${active.length} alerts`)
  }
  notify(rule, state, evaluation, context)
  return evaluation.isRestored ? active.flatMap((alert) => seriesOf(rule, alert)) : []
}

/** The alerts that the expression gives now, each as if it were new. */
function find(rule: AlertingRule, { group, time }: Evaluation, context: RuleContext): Map<string, ActiveAlert> {
  const found = new Map<string, ActiveAlert>()
  const surroundings = {
    time,
    externalUrl: context.externalUrl,
    query: (text: string) =>
      query(text, time, context).map(({ labels, value }) => ({ Labels: new Map(labels.entries), Value: value })),
  }
  for (const { labels: own, value } of query(rule.expr, time - group.queryOffset, context)) {
    const expand = ([name, text]: [string, string]): [string, string] => [
      name,
      expandText(
        text,
        rule.alert,
        { labels: own.entries, externalLabels: context.externalLabels, value },
        surroundings,
      ),
    ]
    const labels = own.unnamed.with([...Object.entries(rule.labels).map(expand), ['alertname', rule.alert]])
    if (found.has(labels.key))
      throw new RuleError('vector contains metrics with the same labelset after applying alert labels')
    const annotations = Object.fromEntries(Object.entries(rule.annotations).map(expand))
    found.set(labels.key, {
      state: 'pending',
      labels: Object.fromEntries(labels.entries),
      annotations,
      value,
      activeAt: time,
      firedAt: null,
      resolvedAt: null,
      sentAt: null,
      validUntil: null,
      keptSince: null,
    })
  }
  return found
}

/** Its expression holds: it fires once that has been so for long enough. */
function holds(rule: AlertingRule, alert: ActiveAlert, time: number): boolean {
  alert.keptSince = null
  advance(rule, alert, time)
  return true
}

function advance(rule: AlertingRule, alert: ActiveAlert, time: number): void {
  const isLongEnough = time - alert.activeAt >= rule.for
  if (alert.state === 'pending' && isLongEnough) Object.assign(alert, { state: 'firing', firedAt: time })
  // Its rule has a longer `for` since the file was read again.
  else if (alert.state === 'firing' && !isLongEnough)
    Object.assign(alert, { state: 'pending', firedAt: null, sentAt: null, keptSince: null })
}

/** Its expression no longer holds. Answers whether it goes on all the same, because of `keep_firing_for`. */
function keeps(rule: AlertingRule, alert: ActiveAlert, time: number, forget: () => void): boolean {
  if (alert.state === 'firing' && rule.keepFiringFor > 0) {
    alert.keptSince ??= time
    if (time - alert.keptSince < rule.keepFiringFor) {
      advance(rule, alert, time)
      return true
    }
  }
  if (alert.state === 'pending' || (alert.resolvedAt !== null && time - alert.resolvedAt > RESOLVED_RETENTION)) forget()
  if (alert.state !== 'inactive') Object.assign(alert, { state: 'inactive', resolvedAt: time })
  return false
}

/** Tells of those that have changed, and again of those that others would forget. */
function notify(rule: AlertingRule, { alerts }: RuleState, { group, time }: Evaluation, { notify }: RuleContext): void {
  const due = [...alerts.values()].filter(
    ({ state, resolvedAt, sentAt }) =>
      state !== 'pending' &&
      ((resolvedAt !== null && resolvedAt > (sentAt ?? -Infinity)) || (sentAt ?? -Infinity) + RESEND_DELAY < time),
  )
  for (const alert of due)
    Object.assign(alert, { sentAt: time, validUntil: time + 4 * Math.max(group.interval, RESEND_DELAY) })
  if (due.length > 0) notify(due, rule.expr)
}

function seriesOf(rule: AlertingRule, { labels, state, activeAt }: ActiveAlert): Sample[] {
  const named = Labels.of([...Object.entries(rule.labels), ...Object.entries(labels)])
  return [
    {
      labels: named.with([
        [NAME, 'ALERTS'],
        ['alertstate', state],
      ]),
      value: 1,
    },
    { labels: named.with([[NAME, 'ALERTS_FOR_STATE']]), value: Math.floor(activeAt / 1000) },
  ]
}
