import { Labels, NAME } from '../promql/labels.ts'
import { countUntil } from '../promql/series.ts'
import type { Store } from '../promql/store.ts'
import { isAlerting, type RuleGroup } from '../../contract/prometheus-rules.ts'
import type { ActiveAlert, GroupState } from './state.ts'

/** An outage that was longer than this (ms) is not taken into account. */
const OUTAGE_TOLERANCE = 3_600_000
/** An alert does not fire sooner after a restart than this (ms), unless it did before. */
const GRACE_PERIOD = 600_000

/**
 * After a restart, alerts go on with the time for which they have been pending. Source: RestoreForState of Prometheus'
 * rules/group.go
 */
export function restoreAlerts({ rules }: RuleGroup, state: GroupState, now: number, store: Store): void {
  for (const [i, rule] of rules.entries()) {
    if (isAlerting(rule))
      for (const alert of state.rules[i]!.alerts.values()) alert.activeAt = activeSince(alert, rule.for, now, store)
  }
}

function activeSince(alert: ActiveAlert, needed: number, now: number, store: Store): number {
  const points = store.pointsOf(Labels.of([...Object.entries(alert.labels), [NAME, 'ALERTS_FOR_STATE']]))
  const last = points[countUntil(points, now) - 1]
  if (!last || last.stale || last.time < now - OUTAGE_TOLERANCE) return alert.activeAt
  const since = last.value * 1000
  const left = needed - (last.time - since)
  if (left <= 0) return since
  if (needed < GRACE_PERIOD) return alert.activeAt
  return left < GRACE_PERIOD ? now + GRACE_PERIOD - needed : since + now - last.time
}
