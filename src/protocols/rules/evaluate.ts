import { QueryLimitError } from '../promql/budget.ts'
import { PromqlError } from '../promql/errors.ts'
import { NAME } from '../promql/labels.ts'
import type { Sample } from '../promql/series.ts'
import { evaluateAlerts } from './alerts.ts'
import { query, RuleError, TOO_MANY_SERIES, type RuleContext } from './context.ts'
import { restoreAlerts } from './restore.ts'
import { isAlerting, type RecordingRule, type RuleGroup } from '../../contract/prometheus-rules.ts'
import type { GroupState } from './state.ts'

/** Evaluates all rules of a group at `time` (ms) and stores their series. Source: Eval of Prometheus' rules/group.go */
export function evaluateGroup(group: RuleGroup, state: GroupState, time: number, context: RuleContext): void {
  const { store } = context
  const at = time - group.queryOffset
  const isRestored = state.untilRestored === 0
  for (const [i, rule] of group.rules.entries()) {
    const own = state.rules[i]!
    own.evaluatedAt = time
    try {
      const samples = isAlerting(rule)
        ? evaluateAlerts(rule, own, { group, time, isRestored }, context)
        : record(rule, group, at, context)
      if (!store.hasRoomFor(samples.map(({ labels }) => labels))) {
        context.limited?.(rule, TOO_MANY_SERIES)
        throw new RuleError(`exceeded the limit of series with ${samples.length} series`)
      }
      own.error = ''
      const written = samples.map(({ labels, value }) => store.append(labels, at, value))
      const still = new Set(written)
      // A series that the rule no longer gives has ended.
      for (const key of own.written) if (!still.has(key)) store.appendTo(key, at, null)
      own.written = written
    } catch (error) {
      if (!(error instanceof PromqlError || error instanceof RuleError)) throw error
      own.error = error.message
      if (error instanceof QueryLimitError) context.limited?.(rule, error.help)
    }
  }
  state.evaluatedAt = time
  if (!isRestored && --state.untilRestored === 0) restoreAlerts(group, state, time, store)
}

function record(
  { record, expr, labels }: RecordingRule,
  { limit }: RuleGroup,
  at: number,
  context: RuleContext,
): Sample[] {
  const samples = query(expr, at, context).map((sample) => ({
    labels: sample.labels.with([[NAME, record], ...Object.entries(labels)]),
    value: sample.value,
  }))
  if (new Set(samples.map((sample) => sample.labels.key)).size < samples.length)
    throw new RuleError('vector contains metrics with the same labelset after applying rule labels')
  if (limit > 0 && samples.length > limit)
    throw new RuleError(`exceeded limit of ${limit} with ${samples.length} series`)
  return samples
}
