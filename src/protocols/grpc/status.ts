import { getHeader } from '../http/header.ts'
import type { Headers } from '../http2/hpack.ts'

/**
 * gRPC's status codes by number, each with the HTTP status that means the same.
 * Source: https://github.com/googleapis/googleapis/blob/master/google/rpc/code.proto
 */
const CODES = [
  ['OK', 200],
  ['CANCELLED', 499],
  ['UNKNOWN', 500],
  ['INVALID_ARGUMENT', 400],
  ['DEADLINE_EXCEEDED', 504],
  ['NOT_FOUND', 404],
  ['ALREADY_EXISTS', 409],
  ['PERMISSION_DENIED', 403],
  ['RESOURCE_EXHAUSTED', 429],
  ['FAILED_PRECONDITION', 400],
  ['ABORTED', 409],
  ['OUT_OF_RANGE', 400],
  ['UNIMPLEMENTED', 501],
  ['INTERNAL', 500],
  ['UNAVAILABLE', 503],
  ['DATA_LOSS', 500],
  ['UNAUTHENTICATED', 401],
] as const

export type StatusName = (typeof CODES)[number][0]

const statusIn = (headers: Headers): (typeof CODES)[number] | undefined => {
  const code = getHeader({ headers }, 'grpc-status')
  return code === undefined ? undefined : (CODES[Number(code)] ?? CODES[2])
}

/** The name of a response's gRPC status; undefined if the response is not gRPC's. */
export const readGrpcStatus = ({ headers }: { headers: Headers }): StatusName | undefined => statusIn(headers)?.[0]

/** The HTTP status that means the same as the gRPC status of these trailers. */
export const equivalentStatus = (trailers: Headers): number | undefined => statusIn(trailers)?.[1]

export const nameOfCode = (code: number): StatusName => CODES[code]?.[0] ?? 'UNKNOWN'

/**
 * What a proxy makes of an HTTP status of its own when the request is a gRPC call.
 * Source: https://github.com/grpc/grpc/blob/master/doc/http-grpc-status-mapping.md
 */
export function statusFromHttp(status: number): StatusName {
  if ([429, 502, 503, 504].includes(status)) return 'UNAVAILABLE'
  const names: Record<number, StatusName> = {
    400: 'INTERNAL',
    401: 'UNAUTHENTICATED',
    403: 'PERMISSION_DENIED',
    404: 'UNIMPLEMENTED',
  }
  return names[status] ?? 'UNKNOWN'
}

export const RESPONSE_HEAD: Headers = [
  [':status', '200'],
  ['content-type', 'application/grpc'],
]

export function statusTrailers(name: StatusName, message = ''): Headers {
  const code: Headers = [['grpc-status', String(CODES.findIndex(([one]) => one === name))]]
  const escaped = Array.from(new TextEncoder().encode(message), (byte) =>
    byte < 32 || byte > 126 || byte === 37
      ? `%${byte.toString(16).toUpperCase().padStart(2, '0')}`
      : String.fromCharCode(byte),
  ).join('')
  return message === '' ? code : [...code, ['grpc-message', escaped]]
}

/** Whether a request is a gRPC call. gRPC-Web and the lab's own servers, which use HTTP/1.1, ask for no trailers. */
export const isGrpcCall = (request: { headers: Headers }): boolean =>
  /^application\/grpc($|[+;])/.test(getHeader(request, 'content-type') ?? '') && getHeader(request, 'te') === 'trailers'
