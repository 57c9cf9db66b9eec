import type { PrometheusConfig } from '../../../contract/prometheus.ts'
import { getRuleGroupKey, getRuleName, type Rule, type RuleGroup } from '../../../contract/prometheus-rules.ts'
import { Store } from '../../../protocols/promql/store.ts'
import { newGroupState, newRuleState, type GroupState } from '../../../protocols/rules/state.ts'
import type { ServerIo } from '../../server.ts'
import { applyDiscoveries, targetsFound } from './discover.ts'
import { alertmanagerUrl } from './notify.ts'
import { scheduleRules } from './rules.ts'
import { beginScrape, forgetTarget } from './scrape.ts'
import type { RunningGroup, State } from './state.ts'

/** Goes on with a configuration. What is the same as before keeps its state. */
export function applyConfig(io: ServerIo, state: State, config: PrometheusConfig): void {
  const isFirst = state.targets.size === 0 && state.groups.size === 0
  state.config = config
  applyDiscoveries(io, state)
  applyTargets(io, state)
  applyGroups(io, state, isFirst)
  state.recipients = config.alertmanagers.map(
    (address) =>
      state.recipients.find((known) => alertmanagerUrl(known.address) === alertmanagerUrl(address)) ?? {
        address,
        queue: [],
        isBusy: false,
      },
  )
}

/** Begins to scrape new targets, and forgets those that are gone. */
export function applyTargets(io: ServerIo, state: State): void {
  const before = new Map([...state.targets].map(([number, { target }]) => [JSON.stringify(target), number]))
  const wanted = new Map(
    [...state.config.targets, ...state.discoveries.flatMap(targetsFound)].map((target) => [
      JSON.stringify(target),
      target,
    ]),
  )
  for (const [text, number] of before) if (!wanted.has(text)) forgetTarget(io, state, number)
  for (const [text, target] of wanted) {
    if (before.has(text)) continue
    const number = state.nextTarget++
    state.targets.set(number, { target, known: new Map(), health: 'unknown', error: '', scraped: null, seconds: 0 })
    beginScrape(io, state, number)
  }
}

/** `isFirst`: the server has just started, and takes up the alerts of its earlier run. */
function applyGroups(io: ServerIo, state: State, isFirst: boolean): void {
  const before = state.groups
  state.groups = new Map(
    state.config.groups.map((group) => {
      const [key, known] = [getRuleGroupKey(group), before.get(getRuleGroupKey(group))]
      if (known && JSON.stringify(known.group) === JSON.stringify(group)) return [key, known]
      if (known) io.cancel(known.timer)
      return [
        key,
        {
          group,
          state: known ? takenOver(io, state, known, group) : newGroupState(group.rules, !isFirst),
          timer: scheduleRules(io, key, 0.5, group.interval),
        },
      ]
    }),
  )
  for (const [key, { timer, state: own }] of before) {
    if (state.groups.has(key)) continue
    io.cancel(timer)
    endSeries(
      io,
      state,
      own.rules.flatMap(({ written }) => written),
    )
  }
}

/** Rules of the same name and labels keep their state. The series of the others end. */
function takenOver(
  io: ServerIo,
  state: State,
  { group: old, state: before }: RunningGroup,
  group: RuleGroup,
): GroupState {
  const identity = (rule: Rule): string => JSON.stringify([getRuleName(rule), rule.labels])
  const left = old.rules.map((rule, i) => ({ identity: identity(rule), state: before.rules[i]! }))
  const rules = group.rules.map((rule) => {
    const at = left.findIndex((one) => one.identity === identity(rule))
    return at < 0 ? newRuleState() : left.splice(at, 1)[0]!.state
  })
  endSeries(
    io,
    state,
    left.flatMap(({ state: { written } }) => written),
  )
  return { ...before, rules }
}

function endSeries(io: ServerIo, { series }: State, keys: readonly string[]): void {
  const store = new Store(series)
  for (const key of keys) store.appendTo(key, io.wall, null)
}
