import { STATEMENT_LENGTH } from '../../contract/database-events.ts'
import type { TripNote, WorkedOn } from '../../contract/events.ts'
import { getServerSystem } from '../../contract/lab.ts'
import { postgres } from '../../protocols/statements/postgres.ts'
import { redis } from '../../protocols/statements/redis.ts'
import { getProcessService, type Kernel } from '../kernel.ts'
import type { ProcessState } from '../state.ts'
import type { Conn, Segment, Side, TripState } from './connection-state.ts'

/**
 * Follows the round trips to PostgreSQL and Redis that a process makes for a request (SPEC S5). Each belongs to the work
 * that sent it, whoever opened the connection. The notes go into the `aside` of the log's next event, so they change
 * nothing in a run.
 */
const READERS = { postgres, redis }

/** The most round trips in a row for one request on a connection. A task that a request has begun may poll for ever. */
const MAX_ROUND_TRIPS = 1000

export function newTrips(k: Kernel, target: ProcessState | null): TripState | null {
  const system = target && getServerSystem(getProcessService(k, target))
  if (system !== 'postgres' && system !== 'redis') return null
  return { system, prepared: new Map(), work: null, count: 0, hasEnd: false, phase: 'over' }
}

/** The connection of a health probe has a negative number, and is not in the log. */
const isRequest = (work: WorkedOn | undefined): work is WorkedOn => work !== undefined && work[0] >= 0

export function onTripConnecting(k: Kernel, conn: Conn, work: WorkedOn | undefined): void {
  if (conn.trips && !conn.quiet && isRequest(work)) begin(k, conn, conn.trips, work, null)
}

export function onTripSent(k: Kernel, conn: Conn, bytes: Uint8Array, work: WorkedOn | undefined): void {
  const { trips } = conn
  if (!trips || conn.quiet) return
  const isSame = isRequest(work) && trips.work?.[0] === work[0] && trips.work[1] === work[1]
  // The rest of a long statement, or more of a pipeline.
  if (isSame && (trips.phase === 'asked' || trips.phase === 'answering')) return
  const question = READERS[trips.system].question(bytes, trips.prepared)
  if (question.kind === 'notice') return
  trips.count = isSame ? trips.count + 1 : 0
  if (isRequest(work) && trips.count < MAX_ROUND_TRIPS) {
    trips.hasEnd = question.kind === 'statement' && question.hasEnd
    begin(k, conn, trips, work, question.kind === 'setup' ? null : question.text)
    return
  }
  if (isSame ? trips.count === MAX_ROUND_TRIPS : trips.work !== null)
    note(k, conn, { left: isSame ? 'limit' : 'other' })
  trips.work = isSame ? work : null
  trips.phase = 'over'
}

function begin(k: Kernel, conn: Conn, trips: TripState, work: WorkedOn, text: string | null): void {
  trips.work = work
  trips.phase = conn.phase === 'connecting' ? 'connecting' : 'asked'
  const [{ name: from }, { name: to }] = conn.ends
  const cut = text !== null && text.length > STATEMENT_LENGTH ? `${text.slice(0, STATEMENT_LENGTH)}\u2026` : text
  k.state.trips.push({ conn: conn.id, sent: { t: k.state.now, from, to, system: trips.system, work, text: cut } })
}

/** Handles the end of the TCP handshake. */
export function onTripConnected(k: Kernel, conn: Conn): void {
  if (conn.trips?.phase !== 'connecting') return
  conn.trips.phase = 'over'
  note(k, conn, { ended: k.state.now })
}

/** Handles data that has arrived at either end. */
export function onTripData(k: Kernel, conn: Conn, dir: Side, { bytes, sent }: Segment): void {
  const { trips } = conn
  if (!trips || !bytes || trips.phase === 'over') return
  if (dir === 0) {
    if (trips.phase === 'asked') note(k, conn, { arrived: k.state.now })
    return
  }
  const { isLast, ...result } = READERS[trips.system].reply(bytes)
  const isOver = isLast || !trips.hasEnd
  if (isOver) note(k, conn, { answered: sent, ended: k.state.now, ...(trips.phase === 'asked' && result) })
  trips.phase = isOver ? 'over' : 'answering'
}

/** Handles a caller that will get no response on this connection. */
export function onTripFailed(k: Kernel, conn: Conn, lost: string): void {
  const { trips } = conn
  if (!trips) return
  if (trips.phase !== 'over') note(k, conn, { ended: k.state.now, lost })
  trips.phase = 'over'
}

function note({ state: { trips } }: Kernel, { id }: Conn, news: Omit<TripNote, 'conn'>): void {
  const last = trips.findLast(({ conn }) => conn === id)
  if (last) Object.assign(last, news)
  else trips.push({ conn: id, ...news })
}
