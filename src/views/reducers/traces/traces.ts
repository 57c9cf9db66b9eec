import type { EventOf } from '../../../contract/events.ts'
import { readGrpcStatus, isGrpcCall } from '../../../protocols/grpc/status.ts'
import { recordConnectionExchange, closeAllInbound, parseTraceId } from '../parent-request.ts'
import { reducer } from '../reducer.ts'
import { describeAbandonedConnect } from '../topology.ts'
import { withSeconds } from '../units.ts'
import { addExportedSpans } from './exported-spans.ts'
import { applyBusEvent } from './messages.ts'
import type { Span, TracesView } from './model.ts'
import { reviseAssumed, applyDatabaseEvent, applyRoundTrips } from './statements.ts'
import {
  beginSpan,
  findParentSpan,
  endSpan,
  recordUnwantedWork,
  attachSpan,
  detachSpan,
  recordSpanWork,
} from './tree.ts'
import { splitLostRequest } from '../../../contract/call-errors.ts'

/**
 * Builds the tree of all calls, messages and statements of a run, each below the one that caused it. The data comes from the
 * network, so it does not depend on what programs export.
 */
export const traces = reducer<TracesView>(
  () => ({
    version: 0,
    spans: [],
    roots: [],
    ended: [],
    seen: new Set(),
    services: new Map(),
    servers: new Set(),
    calls: new Map(),
    reading: new Map(),
    carried: new Map(),
    isExact: false,
    asked: new Map(),
    opened: new Map(),
    exchanges: new Map(),
    trips: new Map(),
    sessions: new Map(),
    assumed: new Set(),
    messages: new Map(),
    untold: new Map(),
  }),
  (state, event) => {
    if (event.aside?.unwanted) recordUnwantedWork(state, event.aside.unwanted)
    if (event.aside?.trips) applyRoundTrips(state, event.aside.trips, event.seq)
    if (state.assumed.size > 0) reviseAssumed(state, event.t)
    if (event.aside?.spans && event.kind === 'http.request') addExportedSpans(state, event.from, event.aside.spans)
    switch (event.kind) {
      case 'process.start':
        state.services.set(event.process, event.service)
        if (event.command === '') state.servers.add(event.process)
        return
      case 'cluster.pod':
        return void state.services.set(event.process, event.workload)
      case 'process.exit':
        closeAllInbound(state.calls.get(event.process), event.t)
        return closeAllInbound(state.reading.get(event.process), event.t)
      case 'command':
        return ask(state, event)
      case 'net.connect':
        return connect(state, event)
      case 'net.established':
        return establish(state, event)
      case 'net.refused':
      case 'net.close':
      case 'net.reset':
        return disconnect(state, event)
      case 'http.request':
        return arrive(state, event)
      case 'http.response':
        return respond(state, event)
      case 'http.failed':
        return fail(state, event)
      case 'client.failed':
        return refuse(state, event)
      case 'stdout':
      case 'stderr':
        return print(state, event)
      case 'db.connect':
      case 'db.disconnect':
      case 'db.statement':
      case 'db.wait':
        return applyDatabaseEvent(state, event)
      case 'bus.produce':
      case 'bus.deliver':
      case 'bus.ack':
      case 'bus.requeue':
      case 'bus.dead':
      case 'bus.drop':
        return applyBusEvent(state, event)
    }
  },
)

const ADDRESS = /^https?:\/\/([^\s/:?#]+)[^\s/?#]*([^\s#]*)/i

/**
 * Begins the span of a request from the learner or a check. It starts here, however long the request takes to arrive.
 */
function ask(state: TracesView, { command, seq, t }: EventOf<'command'>): void {
  if (command.type !== 'http') return
  const { id, method, url, from = 'client' } = command.request
  const [, to = url, path = ''] = ADDRESS.exec(url) ?? []
  const span = attachSpan(state, beginSpan(state, 'call', { from, to }, { seq, start: t }), null)
  span.name = `${method.toUpperCase()} ${path.startsWith('/') ? path : `/${path}`}`
  state.asked.set(id, span)
}

/**
 * Begins the span of a call when a service opens a connection, because the caller waits from here on. Connections to
 * databases and brokers are not calls.
 */
function connect(state: TracesView, { from, to, conn, seq, t, aside }: EventOf<'net.connect'>): void {
  if (!state.services.has(from) || state.servers.has(to) || aside?.isToDatabase) return
  const span = attachSpan(
    state,
    beginSpan(state, 'call', { from, to }, { seq, start: t }),
    findParentSpan(state, from, t, { aside }),
  )
  state.opened.set(conn, { span, isEstablished: false })
}

function establish(state: TracesView, { conn }: EventOf<'net.established'>): void {
  const opened = state.opened.get(conn)
  if (opened) opened.isEstablished = true
}

/**
 * Handles a connection that ends before a request has arrived on it. One that was established but not used is not a
 * call.
 */
function disconnect(state: TracesView, event: EventOf<'net.refused' | 'net.close' | 'net.reset'>): void {
  const opened = state.opened.get(event.conn)
  if (!opened) return
  state.opened.delete(event.conn)
  const { span, isEstablished } = opened
  if (event.kind !== 'net.close')
    endSpan(state, span, event, event.detail, event.kind === 'net.reset' ? 'reset' : 'refused')
  else if (isEstablished) detachSpan(state, span)
  else endSpan(state, span, event, describeAbandonedConnect(event.t - span.start))
}

function arrive(state: TracesView, event: EventOf<'http.request'>): void {
  const { from, to, t, seq, sent, conn, exchange, aside } = event
  const trace = parseTraceId(event.headers)
  if (isGrpcCall(event)) dropEarlyConnection(state, event)
  const span =
    askedFor(state, event) ??
    attachSpan(
      state,
      beginSpan(state, 'call', { from, to }, { seq, start: sent }),
      findParentSpan(state, from, sent, { aside, trace }),
    )
  state.opened.delete(conn)
  Object.assign(span, { to, name: `${event.method} ${event.path}`, arrived: t, sentSeq: seq })
  state.exchanges.set(exchange, span)
  recordConnectionExchange(state.carried, conn, span.id, isGrpcCall(event) ? t : sent)
  recordSpanWork(state, span, t, trace)
}

/**
 * A channel may connect long before its first call. A call that waited for the connection follows it within the few
 * round trips of the handshakes.
 */
function dropEarlyConnection(state: TracesView, { conn, sent, t }: EventOf<'http.request'>): void {
  const span = state.opened.get(conn)?.span
  if (!span || sent - span.start <= HANDSHAKE_TRIPS * (t - sent)) return
  detachSpan(state, span)
  state.opened.delete(conn)
}

/** One-way trips of TCP, TLS and HTTP/2, and some to spare. */
const HANDSHAKE_TRIPS = 10

/** The span of a request that already began with its command, or with the connection that was opened for it. */
function askedFor(
  state: TracesView,
  { from, sent, conn, request, headers, aside }: EventOf<'http.request'>,
): Span | null {
  const asked = request === undefined ? undefined : state.asked.get(request)
  const opened = state.opened.get(conn)?.span
  if (!opened) return asked ?? null
  const parent =
    asked || opened.parent !== null
      ? opened.parent
      : findParentSpan(state, from, sent, { aside, trace: parseTraceId(headers) })
  if (asked || parent !== opened.parent) detachSpan(state, opened)
  if (!asked && parent !== opened.parent) attachSpan(state, opened, parent)
  return asked ?? opened
}

function respond(state: TracesView, event: EventOf<'http.response'>): void {
  const span = state.exchanges.get(event.exchange)
  if (!span) return
  Object.assign(span, { status: event.status, answered: event.aside?.sent ?? event.sent, fault: event.fault ?? null })
  const grpcStatus = readGrpcStatus(event)
  if (grpcStatus) span.grpcStatus = grpcStatus
  leave(state, event)
  endSpan(state, span, event, null)
}

/** Handles a caller that gets no response. Its request may not have arrived either. */
function fail(state: TracesView, event: EventOf<'http.failed'>): void {
  const { from, to, conn, exchange, request, seq, t, aside } = event
  const start = aside?.sent ?? t
  const { error, request: lost } = splitLostRequest(withSeconds(event.error))
  const span =
    state.exchanges.get(exchange) ??
    state.asked.get(request ?? '') ??
    state.opened.get(conn)?.span ??
    attachSpan(
      state,
      beginSpan(state, 'call', { from, to }, { seq, start }),
      findParentSpan(state, from, start, { aside }),
    )
  state.opened.delete(conn)
  if (!state.exchanges.has(exchange)) recordConnectionExchange(state.carried, conn, span.id, start)
  if (lost !== null && span.name === '') span.name = lost
  leave(state, event)
  endSpan(state, span, event, error)
}

function leave(state: TracesView, { exchange, request }: { exchange: number; request?: string | undefined }): void {
  state.exchanges.delete(exchange)
  if (request !== undefined) state.asked.delete(request)
}

function refuse(state: TracesView, event: EventOf<'client.failed'>): void {
  const span = state.asked.get(event.request)
  state.asked.delete(event.request)
  if (span) endSpan(state, span, event, withSeconds(event.error))
}

/** Adds the output of a service to the span on which it is working. */
function print(state: TracesView, { process, seq, t, text, aside }: EventOf<'stdout' | 'stderr'>): void {
  const span = findParentSpan(state, process, t, { aside })
  if (span !== null) state.spans[span]!.lines.push({ t, seq, failed: FAILED.test(text) })
}

const FAILED = /^\W*(?:\[?\d{4}-[\d:T., -]+\]?\s*)?\W*(?:CRITICAL|ERROR)\b|^Traceback \(most recent call last\):/im
