import type { AlertState } from '../../contract/alerts.ts'

/** An alert that a rule has found, as plain data. Moments are in ms since 1970, null where there was none. */
export interface ActiveAlert {
  state: AlertState
  labels: Record<string, string>
  annotations: Record<string, string>
  value: number
  activeAt: number
  firedAt: number | null
  resolvedAt: number | null
  /** When Alertmanagers were told last, and until when they believe it. */
  sentAt: number | null
  validUntil: number | null
  /** Since when it only fires because of `keep_firing_for`. */
  keptSince: number | null
}

export interface RuleState {
  /** By the key of their labels. */
  alerts: Map<string, ActiveAlert>
  /** The keys of the series that the last evaluation has written. */
  written: string[]
  evaluatedAt: number | null
  error: string
}

/** What a group remembers, as plain data: the state of each of its rules, in their order. */
export interface GroupState {
  rules: RuleState[]
  evaluatedAt: number | null
  /**
   * How many evaluations are left before the alerts of an earlier run are taken up again, and the series ALERTS begins.
   */
  untilRestored: number
}

/** `isRestored`: there is no earlier run to wait for. */
export const newGroupState = (rules: readonly unknown[], isRestored = false): GroupState => ({
  rules: rules.map(newRuleState),
  evaluatedAt: null,
  untilRestored: isRestored ? 0 : 2,
})

export const newRuleState = (): RuleState => ({ alerts: new Map(), written: [], evaluatedAt: null, error: '' })

/** `unknown` before the first evaluation; else the worst of its alerts. */
export function summarizeRuleState({ alerts, evaluatedAt }: RuleState): AlertState | 'unknown' {
  if (evaluatedAt === null) return 'unknown'
  const states = new Set([...alerts.values()].map(({ state }) => state))
  return states.has('firing') ? 'firing' : states.has('pending') ? 'pending' : 'inactive'
}

/** Those that are pending or firing. */
export const listActiveAlerts = ({ alerts }: RuleState): ActiveAlert[] =>
  [...alerts.values()].filter(({ resolvedAt }) => resolvedAt === null)
