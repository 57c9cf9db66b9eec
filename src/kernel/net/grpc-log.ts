import { concatOrReuse } from '../../lib/bytes.ts'
import { MS } from '../../lib/time.ts'
import { describeMessages, splitGrpcMessages } from '../../protocols/grpc/messages.ts'
import { equivalentStatus } from '../../protocols/grpc/status.ts'
import { MAX_LOGGED_BODY_BYTES } from '../../protocols/http/decoder.ts'
import { getHeader } from '../../protocols/http/header.ts'
import type { Headers } from '../../protocols/http2/hpack.ts'
import { signalOfMethod } from '../../protocols/otlp/grpc.ts'
import { MAX_EXPORT_BYTES } from '../../protocols/otlp/decompress.ts'
import { emit, type Kernel } from '../kernel.ts'
import { toAside } from '../work-attribution.ts'
import type { Conn, GrpcCall, StreamBody } from './connection-state.ts'
import { readSpans } from './otlp.ts'
import { CALL_ERRORS, withLostRequest } from '../../contract/call-errors.ts'

/** Writes gRPC calls to the log as the exchanges of HTTP that they are (SPEC N7). */

export const carriesSpans = ({ exchange }: GrpcCall): boolean => signalOfMethod(exchange.path) === 'traces'

export const newBody = (isWhole = false): StreamBody => ({
  parts: [],
  size: 0,
  keep: isWhole ? MAX_EXPORT_BYTES : MAX_LOGGED_BODY_BYTES,
})

export function captureBody(body: StreamBody, data: Uint8Array): void {
  if (body.size < body.keep) body.parts.push(data.slice(0, body.keep - body.size))
  body.size += data.length
}

const shown = ({ parts, size }: StreamBody): { text: string; size: number } => ({
  text: describeMessages(concatOrReuse(parts).subarray(0, MAX_LOGGED_BODY_BYTES)).slice(0, MAX_LOGGED_BODY_BYTES),
  size,
})

/** The authority takes the place of HTTP/1.1's `host`. The other pseudo-headers have fields of their own. */
const plain = (headers: Headers): Headers =>
  headers.flatMap(([name, value]): Headers => {
    if (name === ':authority') return [['host', value]]
    return name.startsWith(':') ? [] : [[name, value]]
  })

const partiesOf = ({ id, ends }: Conn, { exchange }: GrpcCall) => ({
  exchange: exchange.id,
  conn: id,
  from: ends[0].name,
  to: ends[1].name,
})

/** Logs a request once, with the messages that have arrived so far. */
export function logRequest(k: Kernel, conn: Conn, call: GrpcCall): void {
  if (call.isLogged) return
  call.isLogged = true
  const { exchange, request } = call
  emit(k, 'http.request', conn.ends[0].name, {
    ...partiesOf(conn, call),
    method: exchange.method,
    path: exchange.path,
    headers: plain(call.headers),
    body: shown(request),
    sent: exchange.sent,
    fault: conn.copyOf ?? undefined,
    scheme: conn.tls.phase === 'open' ? 'https' : undefined,
    aside: carriesSpans(call) ? { ...toAside(exchange.work), spans: spansOf(k, call) } : toAside(exchange.work),
  })
  call.request = { parts: [], size: 0, keep: 0 }
}

function spansOf(k: Kernel, call: GrpcCall): ReturnType<typeof readSpans> {
  const [message] = splitGrpcMessages(concatOrReuse(call.request.parts))
  const encoding = message?.isCompressed ? (getHeader(call, 'grpc-encoding') ?? '') : ''
  return message ? readSpans(message.bytes, { headers: [['content-encoding', encoding]] }, k.request.epoch) : []
}

/** `ended`: when the trailers left. Returns the status that it has logged. */
export function logResponse(k: Kernel, conn: Conn, call: GrpcCall, ended: number): number {
  logRequest(k, conn, call)
  const { responseHeaders: headers, responded } = call
  const http = Number(getHeader({ headers }, ':status'))
  const status = equivalentStatus(headers) ?? (http >= 300 ? http : 500)
  emit(k, 'http.response', conn.ends[1].name, {
    ...partiesOf(conn, call),
    status,
    headers: plain(headers),
    body: shown(call.response),
    sent: responded ?? ended,
    fault: call.exchange.abort?.fault,
    aside: responded === null || responded === ended ? undefined : { sent: ended },
  })
  return status
}

export function logFailure(k: Kernel, conn: Conn, call: GrpcCall, error: string): void {
  const { method, path, sent, work } = call.exchange
  if (call.serverStream !== null) logRequest(k, conn, call)
  emit(k, 'http.failed', conn.ends[0].name, {
    ...partiesOf(conn, call),
    error: call.isLogged ? error : withLostRequest(error, `${method} ${path}`),
    aside: call.isLogged ? undefined : { sent, work },
  })
}

const UNITS: Readonly<Record<string, number>> = { n: 1e-6, u: 1e-3, m: 1, S: 1000, M: 60_000, H: 3_600_000 }

/** A caller resets a stream in the same way when its deadline has passed and when it cancels. The time tells which. */
export function describeCancellation(k: Kernel, call: GrpcCall): string {
  const timeout = getHeader(call, 'grpc-timeout') ?? ''
  const ms = Number(timeout.slice(0, -1)) * (UNITS[timeout.slice(-1)] ?? Number.NaN)
  const waited = (k.state.now - call.exchange.sent) / MS
  return waited >= ms - 1
    ? `${CALL_ERRORS.callerTimeout} ${Math.round(waited)} ms (DEADLINE_EXCEEDED)`
    : CALL_ERRORS.callerCancelled
}
