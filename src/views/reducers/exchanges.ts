import type { Aside, EventOf, LabEvent } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import { isGrpcCall } from '../../protocols/grpc/status.ts'
import { endAttempt, trackAttempt, type Attempt, type Attempts } from './connection-attempts.ts'
import {
  findWorkedOnExchange,
  recordConnectionExchange as note,
  closeAllInbound,
  inboundAt,
  emptyInbound,
  openInbound,
  closeInbound,
  parseTraceId,
  type ExchangesByConnection,
  type Inbound,
} from './parent-request.ts'
import { reducer, type View } from './reducer.ts'
import { withSeconds } from './units.ts'

type Request = EventOf<'http.request'>
type Response = EventOf<'http.response'>

export interface Exchange {
  id: number
  /** The caller and the called process. */
  from: string
  to: string
  /** `seq` of the event for the request, and of the one for its end. */
  seq: number
  endSeq: number | null
  /** The id of the `http` command that sent it, if one did. */
  command: string | null
  request: Request
  response: Response | null
  error: string | null
  /** From the first byte of the request to the complete answer, or until the caller gave up. */
  sent: Ns
  ended: Ns | null
  /** The fault that answered in place of the service. */
  fault: string | null
  /** The exchange on which the caller was working when it sent this one, if the log is unambiguous; otherwise null. */
  parent: number | null
  children: number[]
  /** Connections opened for this exchange that have carried no request (so far). */
  attempts: Attempt[]
  /** Connections opened for this exchange that have carried a request since. */
  used: Attempt[]
}

export interface ExchangesView extends View {
  byId: Map<number, Exchange>
  /** In the order in which they appear in the log. */
  list: Exchange[]
  /** Commands that never became an exchange, by the command's id. */
  refused: Map<string, { t: Ns; seq: number; error: string }>
  byCommand: Map<string, Exchange>
  /** The inbound exchanges of each process, to find the parent of outbound ones. */
  inbound: Map<string, Inbound>
  /** Connections that have carried no request yet. */
  attempts: Attempts
  carried: ExchangesByConnection
}

export const exchanges = reducer<ExchangesView>(
  () => ({
    version: 0,
    byId: new Map(),
    list: [],
    refused: new Map(),
    byCommand: new Map(),
    inbound: new Map(),
    attempts: new Map(),
    carried: new Map(),
  }),
  (state, event) => {
    switch (event.kind) {
      case 'http.request':
        return begin(state, event)
      case 'http.response':
        return end(state, event, null)
      case 'http.failed':
        return end(state, event, withSeconds(event.error))
      case 'client.failed':
        state.refused.set(event.request, { t: event.t, seq: event.seq, error: withSeconds(event.error) })
        return
      case 'process.exit':
        return closeAllInbound(state.inbound.get(event.process), event.t)
      case 'net.connect':
      case 'net.established':
      case 'net.refused':
      case 'net.close':
      case 'net.reset':
        return connect(state, event)
    }
  },
)

export const hasFailed = (exchange: Exchange): boolean =>
  exchange.error !== null || (exchange.response !== null && exchange.response.status >= 500)

function begin(state: ExchangesView, event: Request): void {
  const trace = parseTraceId(event.headers)
  carry(state, event.conn, event.seq)
  const parent = parentOf(state, event, event.sent, trace)
  // Calls of gRPC share a connection and may overtake each other. Each is logged when its server learns of it.
  note(state.carried, event.conn, event.exchange, isGrpcCall(event) ? event.t : event.sent)
  const exchange: Exchange = {
    id: event.exchange,
    from: event.from,
    to: event.to,
    seq: event.seq,
    endSeq: null,
    command: event.request ?? null,
    request: event,
    response: null,
    error: null,
    sent: event.sent,
    ended: null,
    fault: null,
    parent,
    children: [],
    attempts: [],
    used: [],
  }
  state.byId.set(exchange.id, exchange)
  state.list.push(exchange)
  if (event.request !== undefined) state.byCommand.set(event.request, exchange)
  if (parent !== null) state.byId.get(parent)?.children.push(exchange.id)
  let inbound = state.inbound.get(event.to)
  if (!inbound) state.inbound.set(event.to, (inbound = emptyInbound()))
  openInbound(inbound, { exchange: exchange.id, from: event.t, trace })
}

/** The exchange on which the caller was working: the one that it reports, or else the only open one. */
const parentOf = (
  state: ExchangesView,
  { from, aside }: { from: string; aside?: Aside | undefined },
  t: Ns,
  trace = '',
): number | null =>
  aside?.work ? findWorkedOnExchange(state.carried, aside.work) : inboundAt(state.inbound.get(from), t, trace)

function end(state: ExchangesView, event: Response | EventOf<'http.failed'>, error: string | null): void {
  const exchange = state.byId.get(event.exchange)
  if (!exchange && event.request === undefined) return lose(state, event, error)
  if (!exchange && event.request !== undefined) {
    // The connection broke before the whole request had arrived, so there is an end without a beginning.
    state.refused.set(event.request, { t: event.t, seq: event.seq, error: error ?? 'no request arrived' })
  }
  if (!exchange || exchange.ended !== null) return
  exchange.ended = event.t
  exchange.endSeq = event.seq
  exchange.error = error
  if (event.kind === 'http.response') {
    exchange.response = event
    exchange.fault = event.fault ?? null
  }
  const inbound = state.inbound.get(exchange.to)
  if (inbound) closeInbound(inbound, exchange.id, event.t)
}

function connect(state: ExchangesView, event: LabEvent): void {
  const attempt = trackAttempt(state.attempts, event)
  if (!attempt) return
  attempt.parent = parentOf(state, { from: attempt.from, aside: event.aside }, attempt.t)
  if (attempt.parent !== null) state.byId.get(attempt.parent)?.attempts.push(attempt)
}

/** Ends the attempt of a connection on which a request has arrived. From here on, the exchange describes it. */
function carry(state: ExchangesView, conn: number, seq: number): void {
  const attempt = state.attempts.get(conn)
  if (!attempt) return
  state.attempts.delete(conn)
  const parent = attempt.parent === null ? undefined : state.byId.get(attempt.parent)
  if (!parent) return
  attempt.usedSeq = seq
  parent.used.push(attempt)
  parent.attempts = parent.attempts.filter((other) => other !== attempt)
}

/**
 * Handles a request that never fully arrived. Only its connection is known, and not even that if the connection was
 * older.
 */
function lose(state: ExchangesView, event: Response | EventOf<'http.failed'>, error: string | null): void {
  const attempt = state.attempts.get(event.conn)
  if (attempt) return endAttempt(state.attempts, attempt, event, error)
  const parent = parentOf(state, event, event.t)
  if (parent === null) return
  const { conn, from, to, seq, t } = event
  state.byId.get(parent)?.attempts.push({
    conn,
    from,
    to,
    seq,
    t,
    established: true,
    ended: t,
    establishedSeq: seq,
    endSeq: seq,
    usedSeq: null,
    error,
    parent,
  })
}
