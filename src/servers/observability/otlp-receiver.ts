import { getHeader } from '../../protocols/http/header.ts'
import type { ServedRequest, ServedResponse } from '../http/serve.ts'
import { encode, type Message } from '../../protocols/otlp/codec.ts'
import { readExport, signals, type Item, type Signal } from '../../protocols/otlp/telemetry.ts'
import { MAX_EXPORT_BYTES, TOO_LARGE, decompressExport } from '../../protocols/otlp/decompress.ts'
import { jsonReplacer } from '../../protocols/otlp/scalars.ts'
import { Malformed } from '../../protocols/protobuf/wire.ts'

/** Where services export to. */
export const OTLP_PORT = 4318

/**
 * What a server did with an export. `rejected`: so many of its records. `refused`: nothing of it, with the seconds
 * after which to try again if it says so.
 */
export type ExportResult =
  | { rejected?: number; message?: string }
  | { refused: 429 | 500 | 503; message: string; retryAfter?: number }
export type ExportHandler = (signal: Signal, items: Item[]) => ExportResult

const [PROTOBUF, JSON_TYPE] = ['application/x-protobuf', 'application/json']

/** OTLP over HTTP; null for the path of something else. Source: https://opentelemetry.io/docs/specs/otlp/#otlphttp */
export function receive(
  { method, path, headers, body, size }: ServedRequest,
  take: ExportHandler,
): ServedResponse | null {
  const signal = signals.find((one) => path === `/v1/${one}`)
  if (!signal) return null
  if (method !== 'POST') return { status: 405, type: 'text/plain', body: '405 method not allowed, supported: [POST]' }
  const type = getHeader({ headers }, 'content-type')?.split(';')[0]!.trim().toLowerCase() ?? ''
  if (type !== PROTOBUF && type !== JSON_TYPE)
    return {
      status: 415,
      type: 'text/plain',
      body: `415 unsupported media type, supported: [${JSON_TYPE}, ${PROTOBUF}]`,
    }
  const reply = (status: number, message: string, value: Message, more = {}): ServedResponse => ({
    status,
    type,
    body: type === JSON_TYPE ? JSON.stringify(value, jsonReplacer) : encode(message, value),
    ...more,
  })
  const refuse = (status: number, message: string, more = {}): ServedResponse =>
    reply(status, 'Status', { code: CODES[status], message }, more)
  const unpacked =
    size > MAX_EXPORT_BYTES ? TOO_LARGE : decompressExport(body, getHeader({ headers }, 'content-encoding') ?? '')
  if (unpacked === TOO_LARGE) return refuse(413, 'http: request body too large')
  if (typeof unpacked === 'string') return refuse(400, unpacked)
  try {
    const taken = take(signal, readExport(signal, unpacked, type === JSON_TYPE))
    if ('refused' in taken)
      return refuse(
        taken.refused,
        taken.message,
        taken.retryAfter === undefined ? {} : { headers: { 'Retry-After': String(taken.retryAfter) } },
      )
    const { rejected = 0, message = '' } = taken
    const partialSuccess =
      rejected === 0 && message === '' ? {} : { [REJECTED[signal]]: BigInt(rejected), errorMessage: message }
    return reply(200, `${signal}Response`, { partialSuccess })
  } catch (error) {
    if (error instanceof Malformed) return refuse(400, error.message)
    throw error
  }
}

/** The port for gRPC. */
export const GRPC_PORT = 4317
/** What the lab's own servers send there, in the place of gRPC: the same in HTTP/1.1. */
export const GRPC = 'application/grpc'

/** The same for the port for gRPC. Whoever speaks HTTP there is cut off, as a gRPC server does it. */
export function receiveGrpc(request: ServedRequest, take: ExportHandler): ServedResponse | null {
  if (getHeader(request, 'content-type') !== GRPC) return null
  return receive({ ...request, headers: [['content-type', PROTOBUF], ...request.headers] }, take)
}

const REJECTED = { traces: 'rejectedSpans', metrics: 'rejectedDataPoints', logs: 'rejectedLogRecords' }
/** The codes of gRPC that stand for them in a Status. */
const CODES: Readonly<Record<number, number>> = { 400: 3, 413: 3, 429: 8, 500: 13, 503: 14 }
