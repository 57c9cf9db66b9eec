import type { TripNote } from '../../contract/events.ts'
import { MS } from '../../lib/time.ts'
import type { State } from '../state.ts'

const YOUNG = 10 * MS

/**
 * Takes the notes for an event; null if there are none. A command that has only just left for Redis waits for a later
 * event: Redis logs nothing, so if this one were the last, the command would seem to wait for ever.
 */
export function takeTripNotes(state: State): TripNote[] | null {
  const all = state.trips
  const isHeld = (note: TripNote): boolean =>
    note.sent?.system === 'redis' &&
    note.ended === undefined &&
    state.now - note.sent.t < YOUNG &&
    note === all.findLast(({ conn }) => conn === note.conn)
  state.trips = all.filter(isHeld)
  return state.trips.length === all.length ? null : all.filter((note) => !isHeld(note))
}
