import { concat } from '../../lib/bytes.ts'
import { percentDecode } from '../../lib/percent-decode.ts'
import { getHeader } from '../http/header.ts'
import {
  stripPadding,
  DATA,
  dataFrames,
  END_STREAM,
  endsStream,
  frameReader,
  GREETING,
  HEADERS,
  headersFrame,
  PREFACE,
  readFrames,
  RST_STREAM,
  writeFrames,
} from '../http2/frames.ts'
import { decodeHeaders, headerTable, type Headers } from '../http2/hpack.ts'
import { Writer } from '../protobuf/wire.ts'
import { splitGrpcMessages, withPrefix } from './messages.ts'
import { readGrpcStatus } from './status.ts'
import type { HealthResponse } from '../../contract/cluster.ts'

/** One health check on a connection of its own. Source: https://github.com/grpc/grpc/blob/master/doc/health-checking.md */

const STREAM = 1
const STATES = ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN']
/** The tag of a request's only field, and that of a response's. */
const [SERVICE, STATE] = [0x0a, 0x08]

/** All that the client sends. */
export function healthRequest(authority: string, service: string, userAgent: string): Uint8Array {
  const name = new TextEncoder().encode(service)
  const start = new Writer()
  start.varint(SERVICE)
  start.varint(name.length)
  const headers: Headers = [
    [':method', 'POST'],
    [':scheme', 'http'],
    [':path', '/grpc.health.v1.Health/Check'],
    [':authority', authority],
    ['content-type', 'application/grpc'],
    ['user-agent', userAgent],
    ['te', 'trailers'],
  ]
  const data = dataFrames(STREAM, withPrefix(concat([start.bytes, name])))
  data.at(-1)!.flags = END_STREAM
  return concat([PREFACE, writeFrames([...GREETING, headersFrame(STREAM, headers), ...data])])
}

/** Reads all that the server has sent. Returns null until the call has ended. */
export function healthResponse(received: Uint8Array): HealthResponse | null {
  const frames = readFrames(frameReader(), received).filter(({ stream }) => stream === STREAM)
  if (!frames.some((frame) => endsStream(frame) || frame.type === RST_STREAM)) return null
  const table = headerTable()
  const headers = frames.flatMap(({ type, payload }) => (type === HEADERS ? (decodeHeaders(table, payload) ?? []) : []))
  const [message] = splitGrpcMessages(concat(frames.filter(({ type }) => type === DATA).map(stripPadding)))
  const state = message?.bytes[0] === STATE ? (message.bytes[1] ?? 0) : 0
  return {
    code: readGrpcStatus({ headers }) ?? 'INTERNAL',
    message: percentDecode(getHeader({ headers }, 'grpc-message') ?? ''),
    state: STATES[state] ?? String(state),
  }
}
