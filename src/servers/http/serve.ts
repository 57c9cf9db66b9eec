import { concatOrReuse } from '../../lib/bytes.ts'
import { REASON_PHRASES } from '../../contract/reason-phrases.ts'
import { advance, bodyBytes, httpDecoder, type Head, type HttpDecoder } from '../../protocols/http/decoder.ts'
import { getHeader } from '../../protocols/http/header.ts'
import { encodeUtf8 } from '../payload.ts'
import type { ServerIo } from '../server.ts'

/**
 * A request to a simulated server. `search`: its query as written. `size`: of its body, of which no more is kept than
 * the server wants.
 */
export interface ServedRequest {
  method: string
  path: string
  search: string
  query: URLSearchParams
  headers: Head['headers']
  body: Uint8Array
  size: number
}
/** `type`: of the body; '' for a response without one. */
export interface ServedResponse {
  status: number
  type: string
  body: string | Uint8Array
  headers?: Readonly<Record<string, string | readonly string[]>>
}

/**
 * What has come of the next request on each connection. `held`: what came after a request that the server still works
 * on.
 */
export type Requests = Map<number, HttpDecoder & { held?: Uint8Array[] }>

export const openRequests = (requests: Requests, fd: number, mostBody = 1024 * 1024): void => {
  requests.set(fd, httpDecoder('request', mostBody))
}

/** Null: the server ends the connection instead. `later`: it will call `respondLater`. */
type Answer = (request: ServedRequest) => ServedResponse | null | 'later'

/** Answers all requests that these bytes complete. False where the connection is none of `requests`. */
export function serve(io: ServerIo, requests: Requests, fd: number, bytes: Uint8Array, answer: Answer): boolean {
  const decoder = requests.get(fd)
  if (!decoder) return false
  let rest = bytes
  while (!decoder.held && requests.has(fd)) {
    const met = advance(decoder, rest, 0, io.now)
    if (met === null) return true
    rest = rest.subarray(decoder.offset)
    if (met === 'off') hangUp(io, requests, fd)
    else if (met === 'end') answerNow(io, requests, fd, decoder, answer)
  }
  if (rest.length > 0) decoder.held?.push(rest.slice())
  return true
}

/**
 * Answers a request for which `answer` returned `later`, and then those that have come since. Does nothing if the
 * caller has gone.
 */
export function respondLater(
  io: ServerIo,
  requests: Requests,
  fd: number,
  response: ServedResponse,
  answer: Answer,
): void {
  const decoder = requests.get(fd)
  if (!decoder?.held) return
  const held = concatOrReuse(decoder.held)
  delete decoder.held
  respond(io, requests, fd, decoder.head!, response)
  if (held.length > 0) serve(io, requests, fd, held, answer)
}

/** After a response that the server has sent by itself: ends the connection, or answers what has come since. */
export function serveHeld(io: ServerIo, requests: Requests, fd: number, closes: boolean, answer: Answer): void {
  const decoder = requests.get(fd)
  if (!decoder?.held) return
  const held = concatOrReuse(decoder.held)
  delete decoder.held
  if (closes) {
    requests.delete(fd)
    io.close(fd)
  } else if (held.length > 0) serve(io, requests, fd, held, answer)
}

function hangUp(io: ServerIo, requests: Requests, fd: number): void {
  requests.delete(fd)
  io.abort(fd)
}

function answerNow(
  io: ServerIo,
  requests: Requests,
  fd: number,
  decoder: HttpDecoder & { held?: Uint8Array[] },
  answer: Answer,
): void {
  const { method, path: target, headers } = decoder.head!
  const [, path = '/', search = ''] = /^([^?]*)\??(.*)$/.exec(target)!
  const response = answer({
    method,
    path,
    search,
    query: new URLSearchParams(search),
    headers,
    body: bodyBytes(decoder),
    size: decoder.size,
  })
  if (response === null) hangUp(io, requests, fd)
  else if (response === 'later') decoder.held = []
  else respond(io, requests, fd, decoder.head!, response)
}

function respond(
  io: ServerIo,
  requests: Requests,
  fd: number,
  { method, headers }: Head,
  { status, type, body, headers: more = {} }: ServedResponse,
): void {
  const content = typeof body === 'string' ? encodeUtf8(body) : body
  // These never have a body. Source: https://www.rfc-editor.org/rfc/rfc9112#section-6.3
  const isEmpty = status === 204 || status === 304
  const lines = Object.entries({
    ...(type === '' ? {} : { 'Content-Type': type }),
    ...more,
    ...(isEmpty ? {} : { 'Content-Length': content.length }),
  }).flatMap(([name, values]) => [values].flat().map((value) => `${name}: ${value}\r\n`))
  io.send(fd, encodeUtf8(`HTTP/1.1 ${status} ${REASONS[status] ?? ''}\r\n${lines.join('')}\r\n`))
  if (!isEmpty && method !== 'HEAD' && content.length > 0) io.send(fd, content)
  if (getHeader({ headers }, 'connection')?.toLowerCase() !== 'close') return
  requests.delete(fd)
  io.close(fd)
}

/** These servers are written in Go, which has older phrases for two of them. */
const REASONS: Readonly<Record<number, string>> = {
  ...REASON_PHRASES,
  413: 'Request Entity Too Large',
  422: 'Unprocessable Entity',
}

/** A page for those who open a server's address in a browser. */
export const renderInfoPage = (title: string, text: string): ServedResponse => ({
  status: 200,
  type: 'text/html; charset=utf-8',
  body: `<!doctype html>\n<html lang="en">\n<meta charset="utf-8">\n<title>${title}</title>\n<h1>${title}</h1>\n<p>${text}</p>\n`,
})
