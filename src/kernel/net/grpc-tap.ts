import { concat, sameBytes } from '../../lib/bytes.ts'
import type { Ns } from '../../lib/time.ts'
import { isGrpcCall } from '../../protocols/grpc/status.ts'
import { getHeader } from '../../protocols/http/header.ts'
import {
  stripPadding,
  DATA,
  endsStream,
  frameReader,
  HEADERS,
  PREFACE,
  readFrames,
  RST_STREAM,
  readUint32,
  writeFrames,
  type Frame,
} from '../../protocols/http2/frames.ts'
import { decodeHeaders, headerTable, type Headers } from '../../protocols/http2/hpack.ts'
import { admit } from '../faults/throttle.ts'
import { schedule, type Kernel } from '../kernel.ts'
import { workSentAt } from '../work-attribution.ts'
import type { Conn, GrpcCall, Http2State, Segment } from './connection-state.ts'
import {
  carriesSpans,
  captureBody,
  logFailure,
  logRequest,
  logResponse,
  newBody,
  describeCancellation,
} from './grpc-log.ts'
import { removeCall, applyCallFaults, forwardToServer, toCaller } from './grpc-proxy.ts'
import { deliverInstead } from './tcp-transmission.ts'
import { CALL_ERRORS } from '../../contract/call-errors.ts'

/**
 * Reads gRPC as it crosses the wire (SPEC N7). A caller's frames are read as they leave, because it gives up a call
 * without closing the connection, and its reset may never arrive. They are read again at the server's host, where the
 * proxy of the http faults stands. Responses are read as they arrive.
 */

/** The handshake of TLS may end in the write in which HTTP/2 begins. It is no longer than this. */
const MAX_HANDSHAKE_BYTES = 16_384
/** How many headers and trailers of a response are logged. The status is among the last. */
const MAX_LOGGED_HEADERS = 500

/** Handles bytes that the connecting end is about to send. */
export function callerSends(k: Kernel, conn: Conn, bytes: Uint8Array): void {
  const start = conn.http.http2 ? 0 : startOfHttp2(conn, bytes)
  if (start < 0) return
  const http2 = (conn.http.http2 ??= newHttp2())
  conn.http.req.phase = conn.http.res.phase = 'off'
  for (const frame of readFrames(http2.leaving, bytes.slice(start))) {
    const call = http2.calls.get(frame.stream)
    if (frame.type === RST_STREAM && call) {
      http2.lastCancelled = frame.stream
      fail(k, conn, call, describeCancellation(k, call))
    }
    if (frame.type !== HEADERS) continue
    const headers = decodeHeaders(http2.requestTable, frame.payload) ?? []
    http2.blocks.push(headers)
    if (frame.stream <= http2.lastStream) continue
    http2.lastStream = frame.stream
    http2.calls.set(frame.stream, newCall(k, conn, frame.stream, headers))
  }
}

function startOfHttp2({ http: { req }, tls, quiet }: Conn, bytes: Uint8Array): number {
  if (quiet || req.phase !== 'head' || req.head !== null) return -1
  const last = tls.phase === 'handshake' ? MAX_HANDSHAKE_BYTES : 0
  for (let at = 0; at <= last && at < bytes.length; at++)
    if (bytes[at] === PREFACE[0] && sameBytes(bytes.subarray(at, at + PREFACE.length), PREFACE)) return at
  return -1
}

const newHttp2 = (): Http2State => ({
  leaving: frameReader(PREFACE.length),
  arriving: frameReader(PREFACE.length),
  responses: frameReader(),
  proxyResponses: frameReader(),
  requestTable: headerTable(),
  responseTable: headerTable(),
  blocks: [],
  calls: new Map(),
  byServerStream: new Map(),
  lastStream: 0,
  lastServerStream: -1,
  lastCancelled: 0,
  isRewritten: false,
})

function newCall(k: Kernel, conn: Conn, stream: number, headers: Headers): GrpcCall {
  const { now } = k.state
  const isGrpc = isGrpcCall({ headers })
  const call: GrpcCall = {
    exchange: {
      id: isGrpc ? k.state.nextExchange++ : 0,
      method: getHeader({ headers }, ':method') ?? '',
      path: getHeader({ headers }, ':path') ?? '',
      sent: now,
      abort: null,
      asked: -1,
      copies: [],
      slots: [],
      answer: null,
      work: workSentAt(conn, now),
    },
    stream,
    serverStream: null,
    headers,
    isLogged: !isGrpc,
    isOver: !isGrpc,
    gate: null,
    held: [],
    request: newBody(),
    hasArrived: false,
    copied: [],
    responseHeaders: [],
    response: newBody(),
    responded: null,
  }
  if (carriesSpans(call)) call.request = newBody(true)
  return call
}

/** Handles bytes from the caller that have arrived at the server's host. */
export function framesArrived(k: Kernel, conn: Conn, http2: Http2State, bytes: Uint8Array): void {
  const preface = bytes.subarray(0, http2.arriving.skips)
  const passed: Frame[] = []
  const touched = new Set<GrpcCall>()
  for (const frame of readFrames(http2.arriving, bytes)) {
    const call = http2.calls.get(frame.stream)
    const headers = frame.type === HEADERS ? (http2.blocks.shift() ?? []) : null
    if (call) call.hasArrived ||= endsStream(frame)
    if (call && !call.isOver) {
      if (frame.type === DATA) captureBody(call.request, stripPadding(frame))
      if (headers !== null && call.serverStream === null && call.gate === null) applyCallFaults(k, conn, http2, call)
      touched.add(call)
    }
    passed.push(...forwardToServer(k, conn, http2, frame, headers))
  }
  for (const call of touched) logIfDue(k, conn, call)
  deliverInstead(k, conn, 0, bytes.length, concat([preface, writeFrames(passed)]))
}

/** A request is logged when the server learns of it, since a stream may never end. An export waits for its spans. */
function logIfDue(k: Kernel, conn: Conn, call: GrpcCall): void {
  if (call.gate === null && !call.isOver && (call.hasArrived || !carriesSpans(call))) logRequest(k, conn, call)
}

/** Lets a call that a fault has held go on. */
export function releaseCall(k: Kernel, conn: Conn, http2: Http2State, token: number): void {
  const call = [...http2.calls.values()].find(({ gate }) => gate === token)
  if (!call || call.isOver) return
  applyCallFaults(k, conn, http2, call)
  const passed = call.held.splice(0).flatMap(({ frame, headers }) => forwardToServer(k, conn, http2, frame, headers))
  logIfDue(k, conn, call)
  deliverInstead(k, conn, 0, 0, writeFrames(passed))
}

/** Handles bytes from the server, or from the proxy in its place, that have arrived at the caller's host. */
export function responseFramesArrived(
  k: Kernel,
  conn: Conn,
  http2: Http2State,
  segment: Segment,
  bytes: Uint8Array,
): void {
  const frames = segment.fromProxy
    ? readFrames(http2.proxyResponses, bytes)
    : readFrames(http2.responses, bytes).flatMap((frame) => toCaller(http2, frame) ?? [])
  for (const frame of frames) {
    const headers = frame.type === HEADERS ? (decodeHeaders(http2.responseTable, frame.payload) ?? []) : []
    const call = http2.calls.get(frame.stream)
    if (call) readResponse(k, conn, call, frame, headers, segment.sent)
  }
  deliverInstead(k, conn, 1, bytes.length, writeFrames(frames))
}

function readResponse(k: Kernel, conn: Conn, call: GrpcCall, frame: Frame, headers: Headers, sent: Ns): void {
  if (frame.type === RST_STREAM) fail(k, conn, call, `${CALL_ERRORS.serverReset} ${readUint32(frame.payload)}`)
  if (!call.isOver && (frame.type === HEADERS || frame.type === DATA)) {
    call.responded ??= sent
    if (frame.type === HEADERS) call.responseHeaders = [...call.responseHeaders, ...headers].slice(-MAX_LOGGED_HEADERS)
    if (frame.type === DATA) captureBody(call.response, stripPadding(frame))
    if (endsStream(frame)) complete(k, conn, call, sent)
  }
  // A stream whose request goes on remains open until either end resets it.
  if (frame.type === RST_STREAM || (endsStream(frame) && (call.hasArrived || call.serverStream === null)))
    removeCall(conn.http.http2!, call)
}

function complete(k: Kernel, conn: Conn, call: GrpcCall, sent: Ns): void {
  const status = logResponse(k, conn, call, sent)
  if (conn.call !== null)
    schedule(k, k.state.now, { kind: 'call.done', call: conn.call, outcome: { ok: true, status } })
  end(k, conn, call)
}

function fail(k: Kernel, conn: Conn, call: GrpcCall, error: string): void {
  if (call.isOver) return
  logFailure(k, conn, call, error)
  end(k, conn, call)
}

function end(k: Kernel, conn: Conn, call: GrpcCall): void {
  call.isOver = true
  if (call.exchange.slots.splice(0).length > 0) admit(k, conn)
}

/** Fails the calls of a caller that will get no more responses on this connection. */
export function failCalls(k: Kernel, conn: Conn, { calls }: Http2State, error: string): void {
  for (const call of calls.values()) fail(k, conn, call, error)
}
