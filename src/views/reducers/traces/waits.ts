import type { LabEvent } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import type { FaultHitsView } from '../fault-hits.ts'
import { findWorkedOnExchange } from '../parent-request.ts'
import { isOver, type Span, type TracesView } from './model.ts'
import { listChildSpans } from './span-timing.ts'

/** A call or a statement whose caller is waiting for the response. */
export interface Wait extends Pick<Span, 'from' | 'to' | 'seq' | 'start'> {
  /** Undefined until the log names it. */
  conn: number | undefined
  hasArrived: boolean
  /** Since when nothing more is known of it: since it arrived, or its last call ended. Null while a call is open. */
  quietSince: Ns | null
}

export interface WaitsContext {
  events: readonly LabEvent[]
  traces: TracesView
  hits: FaultHitsView
  now: Ns
}

/** Returns a call that is open at `now`, and all that it is waiting for further down. */
export function listWaits(span: Span, known: WaitsContext): Wait[] {
  const { now } = known
  const { from, to, seq, start, arrived } = span
  const calls = listChildSpans(span, now).filter(({ kind }) => kind !== 'message')
  const conn = findConnection(span, known)
  const below = [
    ...calls.filter((call) => !isOver(call, now)).flatMap((call) => listWaits(call, known)),
    ...listUnarrived(span, conn, known),
  ]
  const hasArrived = arrived !== null && arrived <= now
  const quietSince =
    below.length > 0 ? null : calls.reduce((last, { end }) => Math.max(last, end!), hasArrived ? arrived : start)
  return [{ from, to, seq, start, conn, hasArrived, quietSince }, ...below]
}

function findConnection({ statement, seq, sentSeq, endSeq }: Span, { events, hits }: WaitsContext): number | undefined {
  if (statement) return statement.conn
  for (const event of [sentSeq, seq, endSeq].map((one) => events[one ?? -1])) {
    if (event?.kind === 'command' && event.command.type === 'http')
      return hits.connectionOf.get(event.command.request.id)
    if (event && 'conn' in event) return event.conn
  }
  return undefined
}

/** A call on a kept-alive connection has no span until it arrives, so only a fault's hit tells of it. */
function listUnarrived(span: Span, conn: number | undefined, { traces, hits, now }: WaitsContext): Wait[] {
  return (hits.byWork.get(conn ?? -1) ?? []).flatMap(({ event, until }) => {
    const [earlier] = traces.carried.get(event.conn!) ?? []
    const isOpen = event.t <= now && now < until && findWorkedOnExchange(traces.carried, event.aside!.work!) === span.id
    if (!earlier || !isOpen) return []
    const { from, to } = traces.spans[earlier.exchange]!
    return { from, to, seq: event.seq, start: event.t, conn: event.conn, hasArrived: false, quietSince: event.t }
  })
}
