import type { EventOf, TripNote } from '../../../contract/events.ts'
import { MS, type Ns } from '../../../lib/time.ts'
import type { Span, TracesView } from './model.ts'
import { summariseStatement } from './statement-summary.ts'
import { beginSpan, findParentSpan, attachSpan } from './tree.ts'

/**
 * Takes what the kernel has noted of the round trips to PostgreSQL and Redis. Each is a span below the request for
 * which it was sent. Nothing is guessed: a round trip that names no request has no span.
 */
export function applyRoundTrips(state: TracesView, notes: readonly TripNote[], seq: number): void {
  for (const note of notes) {
    if (note.sent) send(state, note.conn, note.sent, seq)
    const span = state.trips.get(note.conn)
    if (span) update(span, note, seq)
    if (span && note.ended !== undefined) state.assumed.delete(span)
    if (note.left !== undefined) state.trips.delete(note.conn)
  }
}

function send(state: TracesView, conn: number, sent: NonNullable<TripNote['sent']>, seq: number): void {
  const { t, from, system, work, text } = sent
  const parent = findParentSpan(state, from, t, { aside: { work } })
  if (parent === null) return void state.trips.delete(conn)
  const before = state.trips.get(conn)
  // Connecting and signing in take several round trips, and are one span.
  if (text === null && before?.parent === parent && before.statement!.text === null)
    return void Object.assign(before, { arrived: null, answered: null, end: null, endSeq: null })
  const span = attachSpan(state, beginSpan(state, 'statement', sent, { seq, start: t }), parent)
  span.name = text === null ? 'connect' : summariseStatement(system, text)
  span.statement = { system, conn, text, rows: null, isNil: false, lock: null, isLastShown: false }
  state.trips.set(conn, span)
}

function update(span: Span, { arrived, answered, ended, error, isNil, lost, left }: TripNote, seq: number): void {
  const statement = span.statement!
  if (arrived !== undefined) span.arrived ??= arrived
  if (answered !== undefined) span.answered = answered
  if (ended !== undefined) Object.assign(span, { end: ended, endSeq: seq })
  if (lost !== undefined) Object.assign(span, { error: lost, errorWord: undefined })
  // A client tries commands that only newer servers know when it connects.
  if (error !== undefined && statement.text !== null) Object.assign(span, { error, errorWord: 'error' })
  if (isNil) statement.isNil = true
  if (left === 'limit') statement.isLastShown = true
}

type DatabaseEvent = EventOf<'db.connect' | 'db.disconnect' | 'db.statement' | 'db.wait'>

/** Adds what only the database knows: rows, errors and locks. */
export function applyDatabaseEvent(state: TracesView, event: DatabaseEvent): void {
  const keyOf = (session: number) => `${event.process} ${session}`
  const tripOf = (session: number) => state.trips.get(state.sessions.get(keyOf(session)) ?? Number.NaN)
  if (event.aside?.conn !== undefined) state.sessions.set(keyOf(event.session), event.aside.conn)
  const span = tripOf(event.session)
  if (event.kind === 'db.disconnect') state.sessions.delete(keyOf(event.session))
  if (!span || event.kind === 'db.connect') return
  const statement = span.statement!
  if (event.kind === 'db.wait') {
    const ahead = event.blockedBy.map((session) => tripOf(session)?.parent ?? null).find((id) => id !== null)
    if (state.assumed.delete(span)) Object.assign(span, { answered: null, end: null, endSeq: null })
    statement.lock ??= { since: event.t, behind: ahead ?? null }
    return
  }
  // The caller has gone, or is between two statements.
  if (span.end !== null && !state.assumed.has(span)) return
  if (event.error !== undefined) Object.assign(span, { error: event.error, errorWord: 'error' })
  if (event.kind !== 'db.statement') return
  if (event.rows !== null) statement.rows = (statement.rows ?? 0) + event.rows
  // Only the next event tells when the response arrives, and in a quiet lab there may be none.
  Object.assign(span, { answered: event.t, end: event.t, endSeq: event.seq })
  state.assumed.add(span)
}

/** Without a fault, a response arrives well within this time. */
const WAY_BACK = 10 * MS

/** An event at `t` has not told of these responses, so their callers are still waiting. */
export function reviseAssumed({ assumed }: TracesView, t: Ns): void {
  for (const span of assumed) {
    if (t - span.end! <= WAY_BACK) continue
    Object.assign(span, { end: null, endSeq: null })
    assumed.delete(span)
  }
}
