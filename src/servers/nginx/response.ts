import { REASON_PHRASES } from '../../contract/reason-phrases.ts'
import { parseNginxTime } from '../../lab/nginx/values.ts'
import { bytesOfByteString, concat } from '../../lib/bytes.ts'
import { httpDate } from '../../lib/calendar.ts'
import { getHeader } from '../../protocols/http/header.ts'
import { logAccess } from './log.ts'
import type { Headers, Outcome, RequestContext } from './state.ts'
import { expand } from './variables.ts'

/** Writes responses. Source: nginx/src/http, ngx_http_header_filter_module.c and ngx_http_special_response.c */

const REASONS: Readonly<Record<number, string>> = {
  ...REASON_PHRASES,
  302: 'Moved Temporarily',
  405: 'Not Allowed',
  408: 'Request Time-out',
  413: 'Request Entity Too Large',
  414: 'Request-URI Too Large',
  418: '',
  422: '',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
}

/** The statuses with which `add_header` and `expires` count without `always`. */
const SUCCESSES = [200, 201, 204, 206, 301, 302, 303, 304, 307, 308]
const WITH_CHARSET = /^(text\/(html|xml|plain)|application\/(javascript|rss\+xml))$/

const productOf = ({ state, request }: RequestContext): string =>
  request.scope.settings.serverTokens ? `nginx/${state.host.version}` : 'nginx'

export const headBytes = (first: string, headers: Headers): Uint8Array =>
  bytesOfByteString(`${first}\r\n${headers.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`)

export const without = (headers: Headers, names: readonly string[]): Headers =>
  headers.filter(([name]) => !names.includes(name.toLowerCase()))

/** nginx's own page for a status. */
export function errorPage(
  turn: RequestContext,
  status: number,
  location?: string,
): Extract<Outcome, { kind: 'content' }> {
  const title = `${status} ${status === 302 ? 'Found' : REASONS[status]}`
  const hasPage = Boolean(REASONS[status]) && status > 300 && status !== 304
  const page = `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>${productOf(turn)}</center>\r\n</body>\r\n</html>\r\n`
  const headers: Headers = hasPage ? [['Content-Type', 'text/html']] : []
  if (location !== undefined) headers.push(['Location', toAbsoluteUrl(turn, location)])
  return { kind: 'content', status, headers, body: bytesOfByteString(hasPage ? page : '') }
}

/** nginx completes a path with the port on which it listens, which need not be the published one. */
export function toAbsoluteUrl(turn: RequestContext, location: string): string {
  const { scope, port, isSecure, host } = turn.request
  if (!location.startsWith('/') || !scope.settings.absoluteRedirect) return location
  const hasPort = scope.settings.portInRedirect && port !== (isSecure ? 443 : 80)
  return `${expand(turn, '$scheme')}://${host || turn.state.host.address}${hasPort ? `:${port}` : ''}${location}`
}

export function respond(turn: RequestContext, { status, headers, body }: Extract<Outcome, { kind: 'content' }>): void {
  const { request } = turn
  const final = request.errorStatus || status
  const length: Headers = final === 204 || final === 304 ? [] : [['Content-Length', String(body.length)]]
  const own = final === 204 ? without(headers, ['content-type']) : headers
  send(turn, [startResponse(turn, final, undefined, [...own, ...length]), ...frameBody(turn, [body])])
  finish(turn)
}

/** Begins the response, and returns its head. */
export function startResponse(
  turn: RequestContext,
  status: number,
  reason: string | undefined,
  given: Headers,
): Uint8Array {
  const { io, request } = turn
  const { settings } = request.scope
  const hasBody = status >= 200 && status !== 204 && status !== 304 && request.method !== 'HEAD'
  const isEndless = hasBody && getHeader({ headers: given }, 'content-length') === undefined
  const isChunked = isEndless && request.protocol === 'HTTP/1.1'
  if ((isEndless && !isChunked) || settings.keepaliveTimeout === 0) request.keepsAlive = false
  const own: Headers = [
    ['Server', productOf(turn)],
    ['Date', httpDate(io.wall)],
  ]
  const expiry = SUCCESSES.includes(status) ? expiryOf(turn) : []
  const headers: Headers = [
    ...without(
      own,
      given.map(([name]) => name.toLowerCase()),
    ),
    ...without(
      given,
      expiry.map(([name]) => name.toLowerCase()),
    ).map(([name, value]): [string, string] =>
      settings.charset !== 'off' && name.toLowerCase() === 'content-type' && WITH_CHARSET.test(value)
        ? [name, `${value}; charset=${settings.charset}`]
        : [name, value],
    ),
    ...(isChunked ? [['Transfer-Encoding', 'chunked'] as [string, string]] : []),
    ['Connection', status === 101 ? 'upgrade' : request.keepsAlive ? 'keep-alive' : 'close'],
    ...expiry,
  ]
  request.response = { status, headers, isChunked, hasBody, sent: 0 }
  for (const { name, value, always } of settings.addHeaders) {
    const text = always || SUCCESSES.includes(status) ? expand(turn, value) : ''
    if (text !== '') headers.push([name, text])
  }
  return headBytes(`HTTP/1.1 ${status} ${reason ?? REASONS[status] ?? ''}`, headers)
}

function expiryOf(turn: RequestContext): Headers {
  const value = expand(turn, turn.request.scope.settings.expires)
  const pair = (date: string, control: string): Headers => [
    ['Expires', date],
    ['Cache-Control', control],
  ]
  if (value === 'epoch') return pair(httpDate(1000), 'no-cache')
  if (value === 'max') return pair('Thu, 31 Dec 2037 23:55:55 GMT', 'max-age=315360000')
  const ms = parseNginxTime(value.replace(/^[+-]/, ''))
  if (ms === null) return []
  if (value.startsWith('-')) return pair(httpDate(Math.max(0, turn.io.wall - ms)), 'no-cache')
  return pair(httpDate(turn.io.wall + ms), `max-age=${Math.floor(ms / 1000)}`)
}

/** Parts of the body as they go to the client. `isLast`: with the end of a chunked body. */
export function frameBody({ request }: RequestContext, parts: readonly Uint8Array[], isLast = false): Uint8Array[] {
  const response = request.response!
  if (!response.hasBody) return []
  const size = parts.reduce((sum, { length }) => sum + length, 0)
  const chunk = size > 0 ? [bytesOfByteString(`${size.toString(16)}\r\n`), ...parts, bytesOfByteString('\r\n')] : []
  const all = response.isChunked ? [...chunk, ...(isLast ? [bytesOfByteString('0\r\n\r\n')] : [])] : [...parts]
  response.sent += all.reduce((sum, { length }) => sum + length, 0)
  return all
}

export function send({ io, request }: RequestContext, parts: readonly Uint8Array[]): void {
  if (parts.some(({ length }) => length > 0)) io.send(request.fd, concat(parts))
}

/** Ends a request. The connection goes on once its body has arrived. */
export function finish(turn: RequestContext): void {
  turn.request.isAnswered = true
  logAccess(turn)
}

/** Ends a request and its connection without a response, or in the middle of one. */
export function hangUp(turn: RequestContext, status: number): void {
  const { request } = turn
  request.response ??= { status, headers: [], isChunked: false, hasBody: false, sent: 0 }
  Object.assign(request, { keepsAlive: false, isComplete: true })
  finish(turn)
}
