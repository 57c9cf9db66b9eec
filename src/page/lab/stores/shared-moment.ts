import { isConnectionEvent } from '../../../contract/breakpoint.ts'
import { countAt } from '../../../views/reducers/binary-search.ts'
import type { LabEvent } from '../../shared/stores/contract.ts'
import type { RunState } from './run/state.ts'
import type { UiState } from './ui.ts'

export type ViewSelection = Pick<UiState, 'cursor' | 'selectedSeq' | 'source' | 'found'>
export type RunRecording = Pick<RunState, 'events' | 'clock' | 'began'>

/**
 * Whether a link to the current view is possible. The world of a check has none, because its commands alone cannot
 * replay it.
 */
export const canShare = ({ events, began }: RunRecording, { source }: ViewSelection): boolean =>
  source.kind === 'run' && began !== null && findMomentInView(events, { cursor: null, selectedSeq: null }) !== null

/** Returns the event in view: the selected one, or the last meaningful one before the cursor. Null if there is none. */
export function findMomentInView(
  events: readonly LabEvent[],
  { cursor, selectedSeq }: Omit<ViewSelection, 'source'>,
): LabEvent | null {
  const chosen = selectedSeq === null ? undefined : events[selectedSeq]
  // An event stays selected when the user rewinds to before it.
  const selected = chosen !== undefined && chosen.t <= (cursor ?? Infinity) ? chosen : undefined
  if (selected !== undefined && comesAgain(selected)) return selected
  let last = selected?.seq ?? (cursor === null ? events.length : countAt(events, cursor)) - 1
  while (last > 0 && (isConnectionEvent(events[last]!) || !comesAgain(events[last]!))) last--
  return events[last] ?? null
}

/** Whether a replay reaches this event. It does not reach an end that came from outside the lab. */
const comesAgain = (event: LabEvent): boolean => event.kind !== 'run.end' || ENDS_OF_ITS_OWN.has(event.reason)
const ENDS_OF_ITS_OWN: ReadonlySet<string> = new Set(['virtual-time', 'events', 'livelock'])
