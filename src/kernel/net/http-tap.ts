import { concatOrReuse } from '../../lib/bytes.ts'
import type { Aside } from '../../contract/events.ts'
import { msToNs, type Ns } from '../../lib/time.ts'
import { buildAbortResponse, isProxied, decideHttpFault } from '../faults/http.ts'
import { admit } from '../faults/throttle.ts'
import { toAside, workSentAt } from '../work-attribution.ts'
import { emit, schedule, type Kernel } from '../kernel.ts'
import { MAX_EXPORT_BYTES } from '../../protocols/otlp/decompress.ts'
import {
  MAX_LOGGED_BODY_BYTES,
  advance,
  atMessageStart,
  bodyBytes,
  bodyText,
  decodeText,
  finish,
  httpDecoder,
  type Head,
} from '../../protocols/http/decoder.ts'
import { getHeader } from '../../protocols/http/header.ts'
import type { Conn, Exchange, HttpState, Segment } from './connection-state.ts'
import { failCalls, framesArrived, releaseCall, responseFramesArrived } from './grpc-tap.ts'
import { isSpanExport, readSpans } from './otlp.ts'
import { onTripFailed } from './round-trips.ts'
import { deliverData, deliverFin, send } from './tcp-transmission.ts'
import { endTls, handshakeError, stripHandshake } from './tls.ts'
import { CALL_ERRORS, withLostRequest } from '../../contract/call-errors.ts'

/**
 * Reads HTTP as it crosses the wire (SPEC N2), where segments arrive: requests at the server's end, answers at the
 * caller's, paired in order. The proxy of the http faults is here too. It acts on whole requests, so it withholds a
 * request's bytes until the head has arrived.
 */
export function newHttp(whole: { request: boolean; response: boolean }): HttpState {
  const kept = (all: boolean): number => (all ? Number.MAX_SAFE_INTEGER : MAX_LOGGED_BODY_BYTES)
  return {
    req: httpDecoder('request', kept(whole.request)),
    res: httpDecoder('response', kept(whole.response)),
    exchanges: [],
    current: null,
    withheld: null,
    swallowing: false,
    gate: null,
    decided: null,
    raw: null,
  }
}

/** Handles a segment from the caller that has arrived at the server's host. */
export function requestArrived(k: Kernel, conn: Conn, segment: Segment): void {
  const { gate } = conn.http
  if (gate) {
    gate.backlog.push(segment)
    return
  }
  if (segment.bytes) {
    const bytes = stripHandshake(k, conn, 0, segment.bytes)
    if (conn.http.http2) framesArrived(k, conn, conn.http.http2, bytes)
    else if (bytes.length > 0) readRequests(k, conn, bytes, segment.sent)
  }
  if (segment.fin) {
    letGo(k, conn)
    endTls(k, conn, `${conn.ends[0].name} closed the connection`)
    deliverFin(k, conn, 0)
  }
}

/** Handles a segment from the server that has arrived at the caller's host. */
export function responseArrived(k: Kernel, conn: Conn, segment: Segment): void {
  if (segment.bytes) {
    const bytes = stripHandshake(k, conn, 1, segment.bytes)
    if (conn.http.http2) responseFramesArrived(k, conn, conn.http.http2, segment, bytes)
    else {
      if (bytes.length > 0) readResponses(k, conn, bytes, segment.sent)
      deliverData(k, conn, 1, bytes)
    }
    if (conn.tls.answerable) answerNext(k, conn)
  }
  if (segment.fin) onCallerFin(k, conn)
}

/** Handles a FIN at the caller: it ends a body without a length, and fails any other exchange. */
export function onCallerFin(k: Kernel, conn: Conn): void {
  if (finish(conn.http.res) === 'end') complete(k, conn)
  onTripFailed(k, conn, CALL_ERRORS.closed)
  failExchanges(k, conn, CALL_ERRORS.closed)
  deliverFin(k, conn, 1)
}

function readRequests(k: Kernel, conn: Conn, bytes: Uint8Array, sent: Ns): void {
  const { http } = conn
  const decoder = http.req
  // Everything before `done` has been forwarded, withheld or swallowed.
  let done = 0
  let at = 0
  const handOn = (to: number): void => {
    if (to > done) deliverData(k, conn, 0, done === 0 && to === bytes.length ? bytes : bytes.slice(done, to))
    done = to
  }
  for (;;) {
    if (
      at < bytes.length &&
      atMessageStart(decoder) &&
      http.withheld === null &&
      http.decided === null &&
      isProxied(k, conn)
    ) {
      handOn(at)
      http.withheld = []
    }
    if (at < bytes.length && atMessageStart(decoder))
      http.raw = http.withheld !== null || http.decided !== null ? [] : null
    const met = advance(decoder, bytes, at, sent)
    http.raw?.push(bytes.slice(at, decoder.offset))
    at = decoder.offset
    if (met === null) break
    if (met === 'off') letGo(k, conn)
    else if (met === 'head') {
      if (isSpanExport(decoder.head as Head)) decoder.keep = MAX_EXPORT_BYTES
      if (!judged(k, conn)) {
        hold(k, conn, bytes.slice(done), sent)
        return
      }
    } else {
      requestComplete(k, conn)
      if (http.swallowing) done = at
      http.swallowing = false
    }
  }
  if (http.withheld !== null) http.withheld.push({ bytes: bytes.slice(done), sent })
  else if (!http.swallowing) handOn(bytes.length)
}

/** Forwards the withheld bytes, because they are not a request or no fault affects it. */
function letGo(k: Kernel, conn: Conn): void {
  const parts = conn.http.withheld
  conn.http.withheld = null
  for (const part of parts ?? []) deliverData(k, conn, 0, part.bytes)
}

/**
 * Handles a complete request head. Returns false if a fault holds the request, which is decoded again when the gate
 * opens.
 */
function judged(k: Kernel, conn: Conn): boolean {
  const { http } = conn
  const exchange = http.decided ?? begin(k, conn, http.req.head as Head, http.req.sent)
  http.current = exchange
  if (http.decided !== null || http.withheld !== null) {
    const token = k.state.nextSeq++
    http.gate = { exchange, backlog: [], token }
    if (decideHttpFault(k, conn, exchange, token) === 'hold') return false
    http.gate = null
  }
  http.decided = null
  if (exchange.copies.length === 0) http.raw = null
  if (exchange.abort) {
    http.swallowing = true
    http.withheld = null
  } else letGo(k, conn)
  return true
}

function begin(k: Kernel, conn: Conn, head: Head, sent: Ns): Exchange {
  const id = conn.quiet ? 0 : k.state.nextExchange++
  const exchange: Exchange = {
    id,
    method: head.method,
    path: head.path,
    sent,
    abort: null,
    asked: -1,
    copies: [],
    slots: [],
    answer: null,
    work: workSentAt(conn, sent),
  }
  conn.http.exchanges.push(exchange)
  return exchange
}

function hold(k: Kernel, conn: Conn, rest: Uint8Array, sent: Ns): void {
  const { http } = conn
  const parts = [...(http.withheld ?? []), { bytes: rest, sent }]
  http.withheld = null
  http.decided = null
  http.raw = null
  http.req = httpDecoder('request', http.req.keep)
  const whole = concatOrReuse(parts.map((part) => part.bytes))
  http.gate?.backlog.push({ bytes: whole, opens: false, fin: false, sent: (parts[0] as { sent: Ns }).sent })
}

/** Releases a held request and everything behind it. */
export function openGate(k: Kernel, conn: Conn, token: number): void {
  const { gate, http2 } = conn.http
  if (http2) releaseCall(k, conn, http2, token)
  if (gate?.token !== token) return
  conn.http.gate = null
  conn.http.decided = gate.exchange
  for (const segment of gate.backlog) requestArrived(k, conn, segment)
}

function requestComplete(k: Kernel, conn: Conn): void {
  const { http, ends } = conn
  const exchange = http.current
  const head = http.req.head
  http.current = null
  if (!exchange || !head) return
  if (!conn.quiet) {
    emit(k, 'http.request', ends[0].name, {
      exchange: exchange.id,
      conn: conn.id,
      from: ends[0].name,
      to: ends[1].name,
      method: head.method,
      path: head.path,
      headers: head.headers,
      body: bodyText(http.req, ends[1].owner === 'outside' ? Infinity : MAX_LOGGED_BODY_BYTES),
      sent: exchange.sent,
      request: conn.request,
      fault: conn.copyOf ?? undefined,
      scheme: conn.tls.phase === 'open' ? 'https' : undefined,
      aside: asideOfRequest(k, exchange, head, http.req),
    })
  }
  sendCopies(k, conn, exchange)
  if (head.method === 'CONNECT') http.req.phase = 'off'
  if (exchange.abort) answer(k, conn, exchange.id, buildAbortResponse(exchange, exchange.abort))
  else if (ends[1].owner === 'outside' && ends[1].port === 443 && conn.tls.phase !== 'open')
    answer(k, conn, exchange.id, IN_THE_CLEAR)
  else if (ends[1].owner === 'outside') {
    schedule(k, k.state.now, {
      kind: 'outside.ask',
      conn: conn.id,
      exchange: exchange.id,
      method: head.method,
      path: head.path,
      headers: head.headers,
      body: bodyBytes(http.req),
    })
  }
}

function asideOfRequest(k: Kernel, { work }: Exchange, head: Head, body: HttpState['req']): Aside | undefined {
  return isSpanExport(head)
    ? { ...toAside(work), spans: readSpans(bodyBytes(body), head, k.request.epoch) }
    : toAside(work)
}

/** nginx's answer to plain HTTP on an https port. */
const COMPLAINT = 'The plain HTTP request was sent to HTTPS port\n'
const IN_THE_CLEAR = new TextEncoder().encode(
  `HTTP/1.1 400 Bad Request\r\ncontent-type: text/plain\r\ncontent-length: ${COMPLAINT.length}\r\n\r\n${COMPLAINT}`,
)

/** [F14] Repeats a request that a faulty proxy has already forwarded. */
function sendCopies(k: Kernel, conn: Conn, exchange: Exchange): void {
  const { raw } = conn.http
  conn.http.raw = null
  if (raw === null || exchange.abort) return
  const bytes = concatOrReuse(raw)
  const [{ name }, { ip, port }] = conn.ends
  for (const { fault, delay } of exchange.copies) {
    schedule(k, k.state.now + msToNs(delay), {
      kind: 'copy',
      copy: { fault, from: name, address: ip, port, bytes, tls: conn.tls.phase === 'open' },
    })
  }
}

/** Sends an answer of the proxy or of the outside world, or its next part, after the earlier ones on the connection. */
export function answer(k: Kernel, conn: Conn, exchangeId: number, bytes: Uint8Array): void {
  const exchange = conn.http.exchanges.find((e) => e.id === exchangeId)
  if (!exchange) return
  exchange.answer = exchange.answer ? concatOrReuse([exchange.answer, bytes]) : bytes
  answerNext(k, conn)
}

function answerNext(k: Kernel, conn: Conn): void {
  const next = conn.http.exchanges[0]
  if (!next?.answer || !conn.tls.answerable) return
  send(k, conn, 1, next.answer)
  next.answer = null
}

function readResponses(k: Kernel, conn: Conn, bytes: Uint8Array, sent: Ns): void {
  const { http } = conn
  let at = 0
  while (http.res.phase !== 'off') {
    const exchange = http.exchanges[0]
    if (!exchange && at < bytes.length && atMessageStart(http.res)) {
      // These bytes answer no request, so this is another protocol.
      http.res.phase = 'off'
      return
    }
    const met = advance(http.res, bytes, at, sent, exchange?.method)
    at = http.res.offset
    if (met === null) return
    if (met === 'off') failExchanges(k, conn, 'the answer is not HTTP/1.1')
    else if (met === 'end') complete(k, conn, sent)
  }
}

/** `ended`: when the last byte of the answer left, if that is known. */
function complete(k: Kernel, conn: Conn, ended?: Ns): void {
  const { http, ends } = conn
  const exchange = http.exchanges.shift()
  const head = http.res.head
  if (!exchange || !head) return
  if (!conn.quiet) {
    // Called before the event is logged, so that listeners of the event already have the complete answer.
    if (conn.request !== undefined && http.res.size > MAX_LOGGED_BODY_BYTES)
      k.onBody?.(conn.request, bodyText(http.res).text)
    emit(k, 'http.response', ends[1].name, {
      exchange: exchange.id,
      conn: conn.id,
      from: ends[0].name,
      to: ends[1].name,
      status: head.status,
      headers: head.headers,
      body: bodyText(http.res, MAX_LOGGED_BODY_BYTES),
      sent: http.res.sent,
      request: conn.request,
      fault: exchange.abort?.fault,
      aside: ended === undefined || ended === http.res.sent ? undefined : { sent: ended },
    })
  }
  if (conn.call !== null) {
    const { status } = head
    const isRedirectedProbe = conn.quiet && status >= 300 && status < 400
    const response = isRedirectedProbe && {
      status,
      location: getHeader(head, 'location'),
      body: bodyText(http.res, MAX_LOGGED_BODY_BYTES).text,
    }
    const outcome = { ok: true, status, ...(response && { response }) } as const
    schedule(k, k.state.now, { kind: 'call.done', call: conn.call, outcome })
  }
  if (head.status === 101 || (exchange.method === 'CONNECT' && head.status < 300)) {
    http.req.phase = 'off'
    http.res.phase = 'off'
  }
  answerNext(k, conn)
  admit(k, conn)
}

/**
 * Fails the exchanges of a caller that will get no more answers on this connection. A request that never fully arrived
 * has no exchange yet, so the bytes that were sent identify it.
 */
export function failExchanges(k: Kernel, conn: Conn, error: string): void {
  const { http } = conn
  endTls(k, conn, error)
  if (http.http2) failCalls(k, conn, http.http2, error)
  const open = http.exchanges
  const unsent = open.length === 0 ? unarrivedRequest(conn) : null
  const sent = http.req.partial ? http.req.sent : (conn.pipes[0].first?.sent ?? k.state.now)
  const unheard = conn.phase === 'open' && http.req.phase !== 'off' && http.res.head === null
  http.exchanges = []
  http.req.phase = 'off'
  http.res.phase = 'off'
  http.req.partial = null
  conn.pipes[0].first = null
  if (open.length > 0) admit(k, conn)
  if (conn.quiet) return
  if (open.length > 0 || unsent !== null) k.state.abandoned.add(conn.id)
  for (const exchange of open) failed(k, conn, exchange.id, error)
  if (unsent !== null)
    failed(k, conn, k.state.nextExchange++, withLostRequest(error, unsent), {
      sent,
      work: workSentAt(conn, sent),
    })
  else if (open.length === 0 && unheard && conn.request !== undefined) {
    emit(k, 'client.failed', conn.ends[0].name, {
      request: conn.request,
      error: conn.tls.phase === 'failed' ? handshakeError(conn) : error,
    })
  }
}

function failed(k: Kernel, conn: Conn, exchange: number, error: string, aside?: Aside): void {
  const [from, to] = [conn.ends[0].name, conn.ends[1].name]
  emit(k, 'http.failed', from, { exchange, conn: conn.id, from, to, error, request: conn.request, aside })
}

function unarrivedRequest(conn: Conn): string | null {
  if (conn.http.req.phase === 'off') return null
  const bytes = conn.http.req.partial ?? conn.pipes[0].first?.bytes
  if (!bytes) return null
  return /^[A-Z]+ \S+(?= HTTP\/1\.[01]\r\n)/.exec(decodeText(bytes.subarray(0, 1024)))?.[0] ?? null
}
