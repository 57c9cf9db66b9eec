import { msToNs } from '../../lib/time.ts'
import { advance, bodyText, finish, httpDecoder, type Head, type HttpDecoder } from '../../protocols/http/decoder.ts'
import { encodeUtf8 } from '../payload.ts'
import type { ServerIo } from '../server.ts'

/** `timeout`: in ms, for all of it. `mostBody`: how many bytes of the response are kept, if not 1 MB. */
export interface OutgoingRequest {
  method: string
  url: string
  headers: Readonly<Record<string, string>>
  body: Uint8Array
  timeout: number
  mostBody?: number
}
/** `isRefused`: nobody listens there. */
export type Outcome =
  | { status: number; headers: Head['headers']; body: string }
  | { error: string; isRefused?: true; isTimeout?: true }

/**
 * Requests of a simulated server's own, by their connections, as plain data. `what`: what it wants to know again when
 * one has ended.
 */
export type Calls<T> = Map<number, { what: T; request: OutgoingRequest; response: HttpDecoder; timer: number }>
export interface CompletedCall<T> {
  what: T
  outcome: Outcome
}
/** What the server's `timer` is given when a call has taken too long: `callTimedOut` wants it. */
export interface CallTimeout {
  late: number
}

const MAX_BODY_BYTES = 1024 * 1024

/**
 * Sends a request over a connection of its own. The server hands on to the functions below what it hears of that
 * connection.
 */
export function call<T>(io: ServerIo, calls: Calls<T>, request: OutgoingRequest, what: T): void {
  const { hostname, port } = new URL(request.url)
  const fd = io.connect(hostname, Number(port || 80))
  const late: CallTimeout = { late: fd }
  calls.set(fd, {
    what,
    request,
    response: httpDecoder('response', request.mostBody ?? MAX_BODY_BYTES),
    timer: io.at(io.now + msToNs(request.timeout), late),
  })
}

export function callConnected<T>(
  io: ServerIo,
  calls: Calls<T>,
  fd: number,
  isConnected: boolean,
): CompletedCall<T> | null {
  const one = calls.get(fd)
  if (!one) return null
  const { method, url, headers, body } = one.request
  const { host, pathname, search } = new URL(url)
  if (!isConnected)
    return end(io, calls, fd, {
      error: `${errorOf(one.request)}: dial tcp: connection refused, or no such host`,
      isRefused: true,
    })
  const lines = Object.entries({ Host: host, ...headers, 'Content-Length': body.length }).map(
    ([name, value]) => `${name}: ${value}\r\n`,
  )
  io.send(fd, encodeUtf8(`${method} ${pathname}${search} HTTP/1.1\r\n${lines.join('')}\r\n`))
  if (body.length > 0) io.send(fd, body)
  return null
}

export function callAnswered<T>(io: ServerIo, calls: Calls<T>, fd: number, bytes: Uint8Array): CompletedCall<T> | null {
  const one = calls.get(fd)
  if (!one) return null
  const {
    response,
    request: { method },
  } = one
  for (
    let met = advance(response, bytes, 0, io.now, method);
    met !== null;
    met = advance(response, bytes, response.offset, io.now, method)
  ) {
    if (met === 'end') return end(io, calls, fd, outcomeOf(response))
    if (met === 'off') return end(io, calls, fd, { error: `${errorOf(one.request)}: malformed HTTP response` })
  }
  return null
}

/** As Go's client begins its messages. */
const errorOf = ({ method, url }: OutgoingRequest): string => `${method[0]}${method.slice(1).toLowerCase()} "${url}"`
const outcomeOf = (response: HttpDecoder): Outcome => ({
  status: response.head!.status,
  headers: response.head!.headers,
  body: bodyText(response).text,
})

/** The other end has closed the connection: that may be the end of the body. */
export function callClosed<T>(io: ServerIo, calls: Calls<T>, fd: number): CompletedCall<T> | null {
  const one = calls.get(fd)
  return one
    ? end(
        io,
        calls,
        fd,
        finish(one.response) === 'end' ? outcomeOf(one.response) : { error: `${errorOf(one.request)}: EOF` },
      )
    : null
}

export function callTimedOut<T>(io: ServerIo, calls: Calls<T>, { late }: CallTimeout): CompletedCall<T> | null {
  const one = calls.get(late)
  return one
    ? end(io, calls, late, { error: `${errorOf(one.request)}: context deadline exceeded`, isTimeout: true })
    : null
}

function end<T>(io: ServerIo, calls: Calls<T>, fd: number, outcome: Outcome): CompletedCall<T> {
  const { what, timer } = calls.get(fd)!
  calls.delete(fd)
  io.cancel(timer)
  io.close(fd)
  return { what, outcome }
}
