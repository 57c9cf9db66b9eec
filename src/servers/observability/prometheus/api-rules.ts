import { isAlerting, getRuleName, type Rule } from '../../../contract/prometheus-rules.ts'
import { formatFloat } from '../../../protocols/rules/template/floats.ts'
import {
  listActiveAlerts,
  summarizeRuleState,
  type ActiveAlert,
  type RuleState,
} from '../../../protocols/rules/state.ts'
import { isoTime } from '../../../lib/calendar.ts'
import type { RunningGroup, State } from './state.ts'

const NEVER = '0001-01-01T00:00:00Z'
const timeOf = (ms: number | null): string => (ms === null ? NEVER : isoTime(ms))

/** `/api/v1/rules`. Source: https://prometheus.io/docs/prometheus/latest/querying/api/#rules */
export function listRuleGroups({ groups }: State, params: URLSearchParams): unknown[] {
  const isWanted = (name: string, value: string): boolean => !params.has(name) || params.getAll(name).includes(value)
  const type = params.get('type')?.toLowerCase() ?? ''
  const shown = sorted([...groups.values()]).filter(
    ({ group }) => isWanted('rule_group[]', group.name) && isWanted('file[]', group.file),
  )
  return shown.flatMap(({ group, state }) => {
    const rules = group.rules.flatMap((rule, i) =>
      isWanted('rule_name[]', getRuleName(rule)) && (type === '' || (type === 'alert') === isAlerting(rule))
        ? [ruleIn(rule, state.rules[i]!, params.get('exclude_alerts') === 'true')]
        : [],
    )
    if (rules.length === 0) return []
    return [
      {
        name: group.name,
        file: group.file,
        rules,
        interval: group.interval / 1000,
        limit: group.limit,
        evaluationTime: 0,
        lastEvaluation: timeOf(state.evaluatedAt),
      },
    ]
  })
}

const sorted = (groups: RunningGroup[]): RunningGroup[] =>
  groups.sort(({ group: a }, { group: b }) =>
    a.file === b.file ? (a.name < b.name ? -1 : 1) : a.file < b.file ? -1 : 1,
  )

function ruleIn(rule: Rule, state: RuleState, hidesAlerts: boolean): unknown {
  const { error, evaluatedAt } = state
  const shared = {
    name: getRuleName(rule),
    query: rule.expr.trim(),
    labels: rule.labels,
    health: evaluatedAt === null ? 'unknown' : error === '' ? 'ok' : 'err',
    ...(error === '' ? {} : { lastError: error }),
    evaluationTime: 0,
    lastEvaluation: timeOf(evaluatedAt),
  }
  if (!isAlerting(rule)) return { ...shared, type: 'recording' }
  return {
    state: summarizeRuleState(state),
    ...shared,
    duration: rule.for / 1000,
    keepFiringFor: rule.keepFiringFor / 1000,
    annotations: rule.annotations,
    alerts: hidesAlerts ? null : listActiveAlerts(state).map(alertIn),
    type: 'alerting',
  }
}

/** `/api/v1/alerts`: those that are pending or firing. */
export const listApiAlerts = ({ groups }: State): unknown[] =>
  sorted([...groups.values()])
    .flatMap(({ state }) => state.rules.flatMap(listActiveAlerts))
    .map(alertIn)

const alertIn = ({ labels, annotations, state, activeAt, keptSince, value }: ActiveAlert): unknown => ({
  labels,
  annotations,
  state,
  activeAt: isoTime(activeAt),
  ...(keptSince === null ? {} : { keepFiringSince: isoTime(keptSince) }),
  value: formatFloat(value, 'e'),
})
