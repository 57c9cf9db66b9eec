import type { LabEvent } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import {
  blockedAt,
  countMarksPerColumn,
  countText,
  describeEvent,
  faultText,
  findNearestMark,
  scopeText,
  type FaultsView,
  type MarkKind,
  type TimelineView,
  type TimeRange,
  whoText,
} from '../../../views/reducers/index.ts'
import { TELLING } from './marks.ts'

export { describeEvent }

export interface NearbyEvents {
  t: Ns
  seq: number | null
  lines: string[]
}

/** Describes the events within `reach` of `t`, for the pointer's tooltip. */
export function describeNearbyEvents(
  timeline: TimelineView,
  faults: FaultsView,
  events: readonly LabEvent[],
  t: Ns,
  reach: Ns,
): NearbyEvents {
  const lines: string[] = []
  let at = t
  let seq: number | null = null
  for (const kind of TELLING) {
    const row = timeline.rows[kind]
    const index = findNearestMark(row, t, reach)
    const event = index < 0 ? undefined : events[row.seq[index]!]
    if (!event) continue
    if (seq === null) {
      at = event.t
      seq = event.seq
    }
    if (lines.length < 2) lines.push(`${event.process ? `${whoText(event.process)}: ` : ''}${describeEvent(event)}`)
  }
  for (const process of timeline.blocked.keys()) {
    const span = blockedAt(timeline, process, t) ?? blockedAt(timeline, process, t + reach)
    const event = span && events[span.seq]
    if (event && lines.length < 3) lines.push(`${process}: ${describeEvent(event)}`)
  }
  const around: TimeRange = { from: t - reach, to: t + reach }
  const count = (kind: MarkKind) => countMarksPerColumn(timeline.rows[kind], around, 1)[0] ?? 0
  const requests = count('request')
  const errors = count('error')
  if (requests > 0 || errors > 0)
    lines.push(`${countText(requests, 'request')}${errors > 0 ? `, ${countText(errors, 'error')}` : ''}`)
  for (const { deployment, revision, image, from, to } of timeline.rollouts) {
    if (lines.length < 4 && from + reach < t && (to ?? Infinity) - reach > t)
      lines.push(`rollout of ${deployment} to revision ${revision} (${image})`)
  }
  for (const fault of faults.all) {
    if (lines.length < 4 && fault.armedAt <= t && (fault.clearedAt ?? Infinity) >= t)
      lines.push(`${faultText(fault.spec)} on ${scopeText(fault.scope)}`)
  }
  return { t: at, seq, lines }
}
