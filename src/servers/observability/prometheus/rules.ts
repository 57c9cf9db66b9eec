import { getRuleName } from '../../../contract/prometheus-rules.ts'
import { msToNs } from '../../../lib/time.ts'
import { formatDecimal } from '../../../protocols/promql/literals.ts'
import { Store } from '../../../protocols/promql/store.ts'
import { evaluateGroup } from '../../../protocols/rules/evaluate.ts'
import { explainOnce } from '../../explain-once.ts'
import type { ServerIo } from '../../server.ts'
import { sendAlerts } from './notify.ts'
import type { State } from './state.ts'
import { logSamples } from './log-samples.ts'

/** The timer of a group of rules, by its file and name. */
export interface RulesDue {
  rules: string
}

/** The first evaluation comes after half an interval: the scrapes of that time have their results by then. */
export const scheduleRules = (io: ServerIo, key: string, intervals: number, interval: number): number =>
  io.at(io.now + intervals * msToNs(interval), { rules: key } satisfies RulesDue)

export function evaluateRules(io: ServerIo, state: State, { rules: key }: RulesDue): void {
  const running = state.groups.get(key)
  if (!running) return
  const { group, state: own } = running
  running.timer = scheduleRules(io, key, 1, group.interval)
  evaluateGroup(group, own, io.wall, {
    store: new Store(state.series),
    options: state.config,
    externalLabels: state.config.externalLabels,
    externalUrl: state.config.externalUrl,
    changed: ({ alert }, { labels, annotations, value }, now) =>
      io.alert(now, { alert, labels, annotations, value: formatDecimal(value) }),
    limited: (rule, help) => explainOnce(io, state, 'limit', `The rule ${getRuleName(rule)} has failed. ${help}`),
    notify: (alerts, expr) => sendAlerts(io, state, alerts, expr),
  })
  logSamples(io, state)
}
