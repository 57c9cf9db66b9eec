import { concat, sameBytes } from '../../lib/bytes.ts'
import { splitGrpcMessages, withPrefix } from '../../protocols/grpc/messages.ts'
import { nameOfCode, RESPONSE_HEAD, statusTrailers, type StatusName } from '../../protocols/grpc/status.ts'
import type { HttpDecoder } from '../../protocols/http/decoder.ts'
import { getHeader } from '../../protocols/http/header.ts'
import {
  ACK,
  stripPadding,
  windowUpdateFrame,
  DATA,
  dataFrames,
  END_STREAM,
  endsStream,
  frameReader,
  GREETING,
  HEADERS,
  headersFrame,
  PING,
  PREFACE,
  readFrames,
  RST_STREAM,
  SETTINGS,
  writeFrames,
  type Frame,
  type FrameReader,
} from '../../protocols/http2/frames.ts'
import { decodeHeaders, headerTable, type Headers, type HeaderTable } from '../../protocols/http2/hpack.ts'
import { signalOfMethod } from '../../protocols/otlp/grpc.ts'
import { Reader } from '../../protocols/protobuf/wire.ts'
import { respondLater, serve, type Requests, type ServedRequest, type ServedResponse } from '../http/serve.ts'
import { decodeUtf8 } from '../payload.ts'
import type { ServerIo } from '../server.ts'
import { GRPC } from './otlp-receiver.ts'

/** The default limit of a gRPC server. */
const MAX_MESSAGE_BYTES = 4 * 1024 * 1024
const PREFIX = 5

interface Export {
  stream: number
  headers: Headers
  parts: Uint8Array[]
  size: number
}
interface Connection {
  reader: FrameReader
  table: HeaderTable
  arriving: Map<number, Export>
  /** Complete exports, which are taken in turn. `isBusy`: the server will respond to the first later. */
  complete: Export[]
  isBusy: boolean
}
type Answer = (request: ServedRequest) => ServedResponse | null | 'later'
type Decoder = HttpDecoder & { grpc?: Connection }

/**
 * Serves OTLP's port for gRPC. Each call reaches `answer` in the form in which the lab's own servers export to that
 * port, which is HTTP/1.1. Returns false if the connection is none of `requests`.
 */
export function serveGrpc(io: ServerIo, requests: Requests, fd: number, bytes: Uint8Array, answer: Answer): boolean {
  const decoder: Decoder | undefined = requests.get(fd)
  if (!decoder) return false
  let fresh = bytes
  if (!decoder.grpc) {
    // The preface differs from a POST in its second byte. Until then, the first waits in the decoder of HTTP/1.1.
    fresh = decoder.head === null ? concat([decoder.partial ?? new Uint8Array(), bytes]) : new Uint8Array()
    if (!sameBytes(fresh.subarray(0, 2), PREFACE.subarray(0, 2))) return serve(io, requests, fd, bytes, answer)
    const reader = frameReader(PREFACE.length)
    decoder.grpc = { reader, table: headerTable(), arriving: new Map(), complete: [], isBusy: false }
    io.send(fd, writeFrames(GREETING))
  }
  for (const frame of readFrames(decoder.grpc.reader, fresh)) {
    if (take(io, fd, decoder.grpc, frame)) continue
    requests.delete(fd)
    io.abort(fd)
    return true
  }
  answerComplete(io, fd, decoder.grpc, answer)
  return true
}

/** Responds to the export for which `answer` returned `later`, and goes on with those that have come since. */
export function respondGrpcLater(
  io: ServerIo,
  requests: Requests,
  fd: number,
  response: ServedResponse,
  answer: Answer,
): void {
  const connection = (requests.get(fd) as Decoder | undefined)?.grpc
  if (!connection) return respondLater(io, requests, fd, response, answer)
  connection.isBusy = false
  io.send(fd, writeFrames(framesOf(connection.complete.shift()!, response)))
  answerComplete(io, fd, connection, answer)
}

/** Returns false if the connection cannot go on. */
function take(io: ServerIo, fd: number, { table, arriving, complete }: Connection, frame: Frame): boolean {
  const { type, flags, stream, payload } = frame
  if ((type === SETTINGS || type === PING) && !(flags & ACK))
    io.send(fd, writeFrames([{ ...frame, flags: ACK, payload: type === PING ? payload : new Uint8Array() }]))
  if (type === RST_STREAM) arriving.delete(stream)
  if (type === HEADERS) {
    const headers = decodeHeaders(table, payload)
    if (headers === null) return false
    if (!arriving.has(stream)) arriving.set(stream, { stream, headers, parts: [], size: 0 })
  }
  const call = arriving.get(stream)
  if (call && type === DATA) {
    if (call.size <= MAX_MESSAGE_BYTES + PREFIX) call.parts.push(stripPadding(frame))
    call.size += stripPadding(frame).length
  }
  if (call && endsStream(frame)) {
    arriving.delete(stream)
    complete.push(call)
  }
  return true
}

function answerComplete(io: ServerIo, fd: number, connection: Connection, answer: Answer): void {
  for (let call; !connection.isBusy && (call = connection.complete[0]);) {
    const request = requestOf(call)
    const response = Array.isArray(request) ? request : answer(request)
    connection.isBusy = response === 'later'
    if (response !== 'later') io.send(fd, writeFrames(framesOf(connection.complete.shift()!, response)))
  }
}

type Failure = [StatusName, string]

const unknownService = (call: Export): Failure => [
  'UNIMPLEMENTED',
  `unknown service ${getHeader(call, ':path')?.split('/')[1] ?? ''}`,
]

function requestOf(call: Export): ServedRequest | Failure {
  const signal = signalOfMethod(getHeader(call, ':path') ?? '')
  if (signal === undefined) return unknownService(call)
  const [message] = splitGrpcMessages(concat(call.parts))
  if (message === undefined) return ['INTERNAL', 'cardinality violation: received no request message']
  if (message.size > MAX_MESSAGE_BYTES)
    return ['RESOURCE_EXHAUSTED', `grpc: received message larger than max (${message.size} vs. ${MAX_MESSAGE_BYTES})`]
  const encoding = getHeader(call, 'grpc-encoding') ?? 'identity'
  if (encoding !== 'identity' && encoding !== 'gzip')
    return ['UNIMPLEMENTED', `grpc: Decompressor is not installed for grpc-encoding "${encoding}"`]
  return {
    method: 'POST',
    path: `/v1/${signal}`,
    search: '',
    query: new URLSearchParams(),
    headers: [['content-type', GRPC], ['content-encoding', message.isCompressed ? encoding : ''], ...call.headers],
    body: message.bytes,
    size: message.size,
  }
}

function framesOf(call: Export, response: ServedResponse | Failure | null): Frame[] {
  const { stream, size } = call
  const window = size > 0 ? [windowUpdateFrame(size)] : []
  if (Array.isArray(response))
    return [...window, headersFrame(stream, [...RESPONSE_HEAD, ...statusTrailers(...response)], END_STREAM)]
  if (response === null || typeof response.body === 'string') return framesOf(call, unknownService(call))
  if (response.status !== 200) return framesOf(call, statusIn(response.body))
  return [
    ...window,
    headersFrame(stream, RESPONSE_HEAD),
    ...dataFrames(stream, withPrefix(response.body)),
    headersFrame(stream, statusTrailers('OK'), END_STREAM),
  ]
}

/** Reads the google.rpc.Status with which OTLP over HTTP refuses an export. */
function statusIn(body: Uint8Array): Failure {
  const status: Failure = ['UNKNOWN', '']
  for (const reader = new Reader(body); !reader.isAtEnd;) {
    const { number, wire } = reader.tag()
    const value = reader.value(wire)
    if (typeof value === 'bigint') status[0] = nameOfCode(Number(value))
    else if (number === 2) status[1] = decodeUtf8(value)
  }
  return status
}
