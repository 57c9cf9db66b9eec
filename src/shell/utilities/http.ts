import { toBase64 } from '../../lib/base64.ts'
import { concat } from '../../lib/bytes.ts'
import type { Ns } from '../../lib/time.ts'
import { advance, bodyBytes, decodeText, finish, httpDecoder, type Head } from '../../protocols/http/decoder.ts'
import { getHeader } from '../../protocols/http/header.ts'
import type { Call } from '../system/call.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import { checkLength } from '../system/limits.ts'
import { TIMED_OUT } from '../system/network.ts'
import { until, type Run } from '../system/task.ts'

/** `headers`: lines such as `Accept: text/plain`. `connectWithin`: seconds; 0 for no limit of its own. */
export interface HttpRequest {
  url: string
  method?: string
  headers?: string[]
  body?: string
  follows?: boolean
  connectWithin?: number
  deadline: Ns
}

export interface HttpResponse {
  head: Head
  body: Uint8Array
  /** The request line and the headers as they were sent. */
  sent: string[]
  /** The body's size in bytes, if `body` is only its start. */
  size?: number
  elapsed: Ns
}

/** Sends one request. Returns the response, or the reason why there is none. */
export type Transport = (call: Call, url: URL, request: HttpRequest) => Run<HttpResponse | string>

export const NO_RESPONSE = 'Empty reply from server'
const MAX_REDIRECTS = 20
const encoder = new TextEncoder()
export const basicAuthHeader = (credentials: string): string =>
  `Authorization: Basic ${toBase64(encoder.encode(credentials))}`

export function parseRequestUrl({ url }: Pick<HttpRequest, 'url'>): URL {
  const parsed = URL.parse(url.includes('://') ? url : `http://${url}`)
  if (parsed === null) throw new Failure(`${url}: malformed URL`, 3)
  return parsed
}

/** Returns the response after any redirects, or the reason why there is none. */
export function* fetchUrl(
  call: Call,
  request: HttpRequest,
  send: Transport = overSocket,
  redirects = 0,
): Run<HttpResponse | string> {
  const url = parseRequestUrl(request)
  const response = yield* send(call, url, request)
  if (typeof response === 'string') return response
  const { head } = response
  const location = request.follows && head.status >= 300 && head.status < 400 ? getHeader(head, 'location') : undefined
  if (location === undefined || redirects >= MAX_REDIRECTS) return response
  const next = head.status >= 307 || request.method === 'HEAD' ? {} : { method: 'GET', body: undefined }
  return yield* fetchUrl(
    call,
    { ...request, ...next, url: URL.parse(location, url)?.href ?? location },
    send,
    redirects + 1,
  )
}

function* overSocket(call: Call, url: URL, request: HttpRequest): Run<HttpResponse | string> {
  const { method = 'GET', headers = [], body, deadline } = request
  const began = call.machine.now
  if (url.protocol !== 'http:')
    throw new Unsupported(
      `a lab's \`${call.name}\` speaks only plain HTTP, so it cannot get ${url.protocol}//${url.host}`,
      'Use http://, or a Python script.',
    )
  if (call.machine.boot.rehearses)
    return { head: { method, path: '', status: 200, headers: [] }, body: new Uint8Array(), sent: [], elapsed: 0 }
  const socket = yield* call.machine.network.connect(
    call.context.task,
    url.hostname,
    Number(url.port || 80),
    Math.min(deadline, call.deadline(request.connectWithin ?? 0)),
  )
  if (typeof socket === 'string') return socket
  const content = encoder.encode(body ?? '')
  const usual = [
    `Host: ${url.host}`,
    `User-Agent: ${call.name}`,
    'Accept: */*',
    ...(url.username === '' ? [] : [basicAuthHeader(`${url.username}:${url.password}`)]),
    ...(body === undefined
      ? []
      : [`Content-Length: ${content.length}`, 'Content-Type: application/x-www-form-urlencoded']),
  ].filter((line) => !headers.some((own) => own.toLowerCase().startsWith(`${line.split(':')[0]!.toLowerCase()}:`)))
  const sent = [`${method} ${url.pathname}${url.search} HTTP/1.1`, ...usual, ...headers]
  socket.send(concat([encoder.encode([...sent, '', ''].join('\r\n')), content]))
  const decoder = httpDecoder('response', Infinity)
  let isComplete = false
  while (!isComplete && call.machine.now < deadline && (!socket.stream.isOver || socket.received.length > 0)) {
    yield* until(() => socket.received.length > 0 || socket.stream.isOver, deadline)
    const bytes = concat(socket.received.splice(0))
    let boundary = advance(decoder, bytes, 0, 0, method)
    if (boundary === 'head') boundary = advance(decoder, bytes, decoder.offset, 0, method)
    isComplete = boundary === 'end'
    checkLength(decoder.size)
  }
  socket.close()
  if (!isComplete && !(socket.stream.isOver && finish(decoder))) return socket.stream.isOver ? NO_RESPONSE : TIMED_OUT
  return { head: decoder.head!, body: bodyBytes(decoder), sent, elapsed: call.machine.now - began }
}

export const headText = ({ status, reason = '', headers }: Head): string =>
  [`HTTP/1.1 ${status} ${reason}`, ...headers.map(([name, value]) => `${name}: ${value}`), '', ''].join('\r\n')

export function save(call: Call, file: string, body: Uint8Array): void {
  if (file === '-') call.out(decodeText(body))
  else if (call.path(file).startsWith('/dev/')) call.writer(file, false).write(decodeText(body))
  else call.machine.disk((disk) => disk.write(call.path(file), body))
}

export function oneUrl(call: Pick<Call, 'name'>, urls: string[]): string {
  if (urls.length === 0) throw new Failure('no URL specified', 2)
  if (urls.length > 1) throw new Unsupported(`a lab's \`${call.name}\` takes one URL`, 'Call it once for each.')
  return urls[0]!
}
