import { isConnectionEvent } from '../../../contract/breakpoint.ts'
import { getLogEndTime, logKey, type LessonStores } from '../../lab/index.ts'
import { countEventsUpTo } from './moment.ts'

/**
 * Moves to the event before or after the moment in view, ignoring events of connections. At the end of a paused run,
 * runs it up to the next event.
 */
export function stepToEvent({ ui, run, checks }: LessonStores, way: 1 | -1): void {
  const { source, cursor, selectedSeq, select, backToNow } = ui.getState()
  const { events: own, status, canGoBack, step } = run.getState()
  const events =
    source.kind === 'run'
      ? own
      : source.kind === 'left'
        ? source.run.events
        : (checks.getState().logs.get(logKey(source.id, source.seed)) ?? [])
  const count = countEventsUpTo(events, cursor, selectedSeq)
  let at = way === 1 ? count : count - 2
  while (events[at] !== undefined && isConnectionEvent(events[at]!)) at += way
  const event = events[at]
  if (event !== undefined) select(event.seq, event.t)
  else if (way === 1 && source.kind === 'run') {
    if (cursor !== null && cursor < getLogEndTime(source, run.getState(), checks.getState())) backToNow()
    else if (status === 'paused' && canGoBack) {
      backToNow()
      step(true)
    }
  }
}
