import type { LabEvent } from '../../contract/events.ts'
import type { RecordRequest } from '../../contract/recording.ts'
import { findOriginatingEvent, findOutcomeEvent } from './causes.ts'

/** How far a recording reaches before and after what is debugged: in virtual ns, and in requests and deliveries. */
const BEFORE = { time: 10e9, causes: 50 }
const AFTER = { time: 30e9, causes: 100 }

const isCause = ({ kind }: LabEvent): boolean => kind === 'http.request' || kind === 'bus.deliver'

/**
 * [DB7] The part of a run that is recorded to debug an event. `end`: the latest time to which the run may be replayed.
 * Of the events, only those up to `until` need to be replayed.
 */
export function windowAround(
  events: readonly LabEvent[],
  seq: number,
  end: number,
): Pick<RecordRequest, 'since' | 'until' | 'events'> {
  const first = findOriginatingEvent(events, events[seq]!)
  const last = findOutcomeEvent(events, first) ?? events[seq]!
  const earliest = events.slice(0, first.seq).filter(isCause).at(-BEFORE.causes)?.t ?? 0
  const latest = events.slice(last.seq + 1).filter(isCause)[AFTER.causes]?.t ?? end
  const until = Math.max(last.t, Math.min(end, latest, last.t + AFTER.time))
  // A run that was stopped has an end that no replay repeats.
  const replayed = events.findLastIndex(({ t, kind }) => t <= until && kind !== 'run.end') + 1
  return { since: Math.max(0, earliest, first.t - BEFORE.time), until, events: replayed }
}
