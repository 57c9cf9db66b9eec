import type { AlertState } from '../../contract/alerts.ts'
import { formatThousands, SERVER_LIMITS } from '../../contract/limits.ts'
import { evaluateAt, type Options } from '../promql/evaluate.ts'
import { Labels } from '../promql/labels.ts'
import type { Sample } from '../promql/series.ts'
import type { Store } from '../promql/store.ts'
import type { AlertingRule, Rule } from '../../contract/prometheus-rules.ts'
import type { ActiveAlert } from './state.ts'

/** What rules need to know of the Prometheus that they belong to. */
export interface RuleContext {
  store: Store
  options: Options
  externalLabels: Readonly<Record<string, string>>
  externalUrl: string
  /** The state of an alert has changed. */
  changed(rule: AlertingRule, alert: ActiveAlert, state: AlertState): void
  /** A rule has failed because of a limit of the lab. `help` names it, and the way out. */
  limited?(rule: Rule, help: string): void
  /** Alertmanagers are due to hear of these alerts. */
  notify(alerts: readonly ActiveAlert[], expr: string): void
}

/** A rule that fails. What it found does not count. */
export class RuleError extends Error {}

export const TOO_MANY_SERIES = `A lab's Prometheus keeps ${formatThousands(SERVER_LIMITS.series)} series. Remove labels that have many values, such as IDs.`

/** The value of a rule's expression. Throws a PromqlError or a RuleError. */
export function query(
  expr: string,
  time: number,
  { store, options }: Pick<RuleContext, 'store' | 'options'>,
): readonly Sample[] {
  const { value } = evaluateAt(expr, time, store, options)
  if (typeof value === 'number') return [{ labels: Labels.NONE, value }]
  if (typeof value === 'string' || 'series' in value) throw new RuleError('rule result is not a vector or scalar')
  return value
}
