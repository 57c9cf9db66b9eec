import { extractCommands } from '../../../../contract/extract-commands.ts'
import { countAt } from '../../../../views/reducers/binary-search.ts'
import type { LabEvent, Ns, TravelTarget } from '../../../shared/stores/contract.ts'
import type { AbandonedRun } from './abandoned-run.ts'
import type { UiState } from '../ui.ts'

/** An earlier moment in a log. */
export interface PastMoment {
  log: readonly LabEvent[]
  t: Ns
  /** The last event that has happened at `t`. Without it, all events at `t` have happened. */
  seq?: number
}

/**
 * Returns the moment that the learner is looking at, if the services can go back to it. Null if that is the present, or
 * in the world of a check.
 */
export function pastMoment(
  { source, cursor, selectedSeq }: UiState,
  { events, clock }: { events: readonly LabEvent[]; clock: { now: Ns } },
): PastMoment | null {
  if (source.kind === 'check') return null
  const { events: log, now } = source.kind === 'left' ? source.run : { events, now: clock.now }
  if (cursor === null) return source.kind === 'left' ? { log, t: now } : null
  const moment = {
    log,
    t: cursor,
    ...(selectedSeq !== null && log[selectedSeq]?.t === cursor ? { seq: selectedSeq } : {}),
  }
  return source.kind === 'left' || cursor < now || countPastEvents(moment) < log.length ? moment : null
}

export const countPastEvents = ({ log, t, seq }: PastMoment): number => (seq === undefined ? countAt(log, t) : seq + 1)

/** Converts the moment for the engine. */
export function toTravelTarget(moment: PastMoment): TravelTarget {
  const { log, t, seq } = moment
  return {
    t,
    ...(seq === undefined ? {} : { seq }),
    commands: extractCommands(log.slice(0, countPastEvents(moment))),
    known: log.length,
  }
}

/** Returns the runs that branched off from this log: those with events that it lacks. */
export const divergedFrom = (runs: readonly AbandonedRun[], log: readonly LabEvent[]): AbandonedRun[] =>
  runs.filter(({ events }) => events.length > log.length || events.at(-1) !== log[events.length - 1])

/** Returns the index of the first event that two logs do not share. */
export function commonPrefixLength(one: readonly LabEvent[], other: readonly LabEvent[]): number {
  let [same, past] = [0, Math.min(one.length, other.length) + 1]
  while (past - same > 1) {
    const middle = (same + past) >> 1
    if (one[middle - 1] === other[middle - 1]) same = middle
    else past = middle
  }
  return same
}
