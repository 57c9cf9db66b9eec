import { concat } from '../../lib/bytes.ts'
import { msToNs } from '../../lib/time.ts'
import { RESPONSE_HEAD, statusFromHttp, statusTrailers } from '../../protocols/grpc/status.ts'
import {
  windowUpdateFrame,
  DATA,
  END_STREAM,
  endsStream,
  GOAWAY,
  GREETING,
  HEADERS,
  headersFrame,
  LAST_STREAM,
  PREFACE,
  RST_STREAM,
  uint32,
  readUint32,
  writeFrames,
  type Frame,
} from '../../protocols/http2/frames.ts'
import type { Headers } from '../../protocols/http2/hpack.ts'
import { isProxied, decideHttpFault } from '../faults/http.ts'
import { schedule, type Kernel } from '../kernel.ts'
import type { Conn, GrpcCall, Http2State } from './connection-state.ts'
import { send } from './tcp-transmission.ts'

/**
 * The proxy of the http faults for gRPC (SPEC F34). It holds or answers single calls while the others on the connection
 * go on. A server must see streams in the order of their numbers, and header blocks in the order of their compression.
 * So once a call has been taken out of line, the proxy numbers the streams itself and sends headers uncompressed.
 */

/** Asks the faults about a call whose headers have arrived, or that a fault has released. */
export function applyCallFaults(k: Kernel, conn: Conn, http2: Http2State, call: GrpcCall): void {
  call.gate = null
  if (!isProxied(k, conn)) return
  const token = k.state.nextSeq++
  if (decideHttpFault(k, conn, call.exchange, token) === 'hold') call.gate = token
  const { abort } = call.exchange
  http2.isRewritten ||= call.gate !== null || abort !== null
  if (abort === null) return
  const headers: Headers = [
    ...RESPONSE_HEAD,
    ...statusTrailers(statusFromHttp(abort.status), abort.json ?? abort.why),
    ['x-faultline-fault', abort.fault.replace(/[^\x20-\x7e]/g, '?')],
  ]
  respond(k, conn, headersFrame(call.stream, headers, END_STREAM))
}

const respond = (k: Kernel, conn: Conn, frame: Frame): void => send(k, conn, 1, writeFrames([frame]), true)

/** Returns what the server gets for a frame of the caller. `headers`: those of a HEADERS frame. */
export function forwardToServer(
  k: Kernel,
  conn: Conn,
  http2: Http2State,
  frame: Frame,
  headers: Headers | null,
): Frame[] {
  if (frame.stream === 0) return [frame]
  const call = http2.calls.get(frame.stream)
  if (call && frame.type === RST_STREAM) removeCall(http2, call)
  if (call && call.gate !== null && frame.type !== RST_STREAM) {
    call.held.push({ frame, headers })
    return []
  }
  if (call && call.serverStream === null && headers !== null && call.exchange.abort === null) {
    call.serverStream = http2.lastServerStream = Math.max(call.stream, http2.lastServerStream + 2)
    http2.byServerStream.set(call.serverStream, call)
  }
  if (call && call.exchange.copies.length > 0 && call.exchange.abort === null) copy(k, conn, call, frame, headers)
  if (!http2.isRewritten) return [frame]
  const stream = call?.serverStream ?? null
  if (stream !== null) return [headers === null ? { ...frame, stream } : headersFrame(stream, headers, frame.flags)]
  // The caller gets back the part of its window that the server will never see.
  const dropped = [frame, ...(call?.held.splice(0).map((one) => one.frame) ?? [])]
  const size = dropped.reduce((sum, { type, payload }) => sum + (type === DATA ? payload.length : 0), 0)
  if (size > 0) respond(k, conn, windowUpdateFrame(size))
  return []
}

/** [F14] Repeats a call once its request is complete. */
function copy(k: Kernel, conn: Conn, call: GrpcCall, frame: Frame, headers: Headers | null): void {
  call.copied.push(headers === null ? { ...frame, stream: 1 } : headersFrame(1, headers, frame.flags))
  if (!endsStream(frame)) return
  const bytes = concat([PREFACE, writeFrames([...GREETING, ...call.copied.splice(0)])])
  const [{ name }, { ip, port }] = conn.ends
  for (const { fault, delay } of call.exchange.copies.splice(0)) {
    schedule(k, k.state.now + msToNs(delay), {
      kind: 'copy',
      copy: { fault, from: name, address: ip, port, bytes, tls: conn.tls.phase === 'open' },
    })
  }
}

/** Returns a frame of the server with the caller's number for its stream; null if the caller has no use for it. */
export function toCaller(http2: Http2State, frame: Frame): Frame | null {
  if (!http2.isRewritten) return frame
  if (frame.type === GOAWAY) return goAway(http2, frame)
  if (frame.stream === 0) return frame
  const call = http2.byServerStream.get(frame.stream)
  if (call) return { ...frame, stream: call.stream }
  // The call was cancelled. Late headers still change the caller's table, and late data counts against its window.
  const counts = frame.type === HEADERS || frame.type === DATA
  return counts && http2.lastCancelled > 0 ? { ...frame, stream: http2.lastCancelled } : null
}

/** The caller repeats the calls above the stream that a GOAWAY names, so it must name the last one that is served. */
function goAway({ calls }: Http2State, frame: Frame): Frame {
  const last = readUint32(frame.payload)
  if (last === LAST_STREAM) return frame
  const served = [...calls.values()].filter(({ serverStream }) => serverStream !== null && serverStream <= last)
  const stream = served.reduce((highest, call) => Math.max(highest, call.stream), 0)
  return { ...frame, payload: concat([uint32(stream), frame.payload.subarray(4)]) }
}

export function removeCall({ calls, byServerStream }: Http2State, { stream, serverStream }: GrpcCall): void {
  calls.delete(stream)
  if (serverStream !== null) byServerStream.delete(serverStream)
}
