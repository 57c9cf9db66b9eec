import { PREFIXED_VARIABLE, VARIABLE, type VariableMap, type VARIABLES } from '../../lab/nginx/config.ts'
import { isoSecond, logTime } from '../../lib/calendar.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { getHeader } from '../../protocols/http/header.ts'
import { compile } from '../../protocols/re2/regexp.ts'
import type { Headers, Request, RequestContext } from './state.ts'

/** Source: https://nginx.org/en/docs/varindex.html */

const seconds = (ns: Ns): string => (ns / SECOND).toFixed(3)
const perAttempt = ({ attempts }: Request, text: (one: Request['attempts'][number]) => string): string =>
  attempts.map(text).join(', ')

const VALUES: Record<
  (typeof VARIABLES)[number],
  (request: Request, turn: RequestContext) => string | number | undefined
> = {
  args: ({ args }) => args,
  body_bytes_sent: ({ response }) => response?.sent ?? 0,
  connection: ({ fd }, { state }) => state.clients.get(fd)?.number,
  content_length: (request) => getHeader(request, 'content-length'),
  content_type: (request) => getHeader(request, 'content-type'),
  document_root: ({ scope }) => scope.settings.root.path,
  document_uri: ({ uri }) => uri,
  host: ({ host, server }) => host || server.names[0],
  hostname: (_, { state }) => state.host.name,
  https: ({ isSecure }) => (isSecure ? 'on' : ''),
  is_args: ({ args }) => (args === '' ? '' : '?'),
  msec: (_, { io }) => (io.wall / 1000).toFixed(3),
  proxy_add_x_forwarded_for: ({ headers, remote }) =>
    [fieldOf(headers, 'x_forwarded_for'), remote.host].filter(Boolean).join(', '),
  proxy_host: ({ proxyHost }) => proxyHost?.authority,
  proxy_port: ({ proxyHost }) => proxyHost?.port,
  query_string: ({ args }) => args,
  remote_addr: ({ remote }) => remote.host,
  remote_port: ({ remote }) => remote.port,
  remote_user: userOf,
  request: ({ line }) => line,
  request_filename: ({ uri, scope }) => scope.settings.root.path + belowRoot(uri, scope),
  request_id: ({ id }) => id,
  request_method: ({ method }) => method,
  request_time: ({ work }, { io }) => seconds(io.now - work.at),
  request_uri: ({ target }) => target,
  scheme: ({ isSecure }) => (isSecure ? 'https' : 'http'),
  server_addr: (_, { state }) => state.host.address,
  server_name: ({ server }) => server.names[0],
  server_port: ({ port }) => port,
  server_protocol: ({ protocol }) => protocol,
  status: ({ response }) => response?.status ?? '000',
  time_iso8601: (_, { io }) => isoSecond(io.wall).replace('Z', '+00:00'),
  time_local: (_, { io }) => logTime(io.wall),
  upstream_addr: (request) => perAttempt(request, ({ address }) => address),
  upstream_response_time: (request, { io }) =>
    perAttempt(request, ({ began, ended }) => seconds((ended ?? io.now) - began)),
  upstream_status: (request) => perAttempt(request, ({ status }) => String(status || '-')),
  uri: ({ uri }) => uri,
}

/** The part of a URI that follows the folder of `root` or `alias`. */
export function belowRoot(uri: string, { settings: { root } }: Request['scope']): string {
  if (!root.alias) return uri
  return root.alias.modifier === '~' ? '' : uri.slice(root.alias.path.length)
}

function userOf(request: Request): string | undefined {
  const [, encoded] =
    /^basic +((?:[a-z0-9+/]{4})*(?:[a-z0-9+/]{2}==|[a-z0-9+/]{3}=)?)$/i.exec(
      getHeader(request, 'authorization') ?? '',
    ) ?? []
  return encoded && atob(encoded).split(':')[0]
}

const fieldOf = (headers: Headers, name: string): string =>
  headers
    .flatMap(([key, value]) => (key.toLowerCase().replaceAll('-', '_') === name ? [value] : []))
    .join(name === 'cookie' ? '; ' : ', ')

const pairIn = (pairs: string[], name: string): string =>
  pairs.find((pair) => pair.toLowerCase().startsWith(`${name}=`))?.slice(name.length + 1) ?? ''

/** A text can double with each `set`. nginx would run out of memory, but a lab's server must not. */
const MAX_EXPANDED_LENGTH = 64 * 1024

/** Replaces the variables in a text. `encode` is given each value, and whether it is a capture such as $1. */
export function expand(
  turn: RequestContext,
  text: string,
  encode = (value: string, _isCapture: boolean): string => value,
): string {
  let room = MAX_EXPANDED_LENGTH
  return text.replace(VARIABLE, (_, digit?: string, braced?: string, bare?: string) => {
    const whole = digit ? (turn.request.captures[Number(digit)] ?? '') : valueOf(turn, (braced ?? bare!).toLowerCase())
    const value = whole.slice(0, room)
    room -= value.length
    return encode(value, digit !== undefined)
  })
}

function valueOf(turn: RequestContext, name: string): string {
  const { request, state } = turn
  const known = request.variables.get(name)
  if (known !== undefined) return known
  const map = state.config.maps.get(name)
  if (map) {
    // A map that needs its own value finds it empty.
    request.variables.set(name, '')
    request.variables.set(name, mapped(turn, map))
    return request.variables.get(name)!
  }
  if (Object.hasOwn(VALUES, name)) return String(VALUES[name as keyof typeof VALUES](request, turn) ?? '')
  const [, prefix, rest = ''] = PREFIXED_VARIABLE.exec(name) ?? []
  if (prefix === 'arg') return pairIn(request.args.split('&'), rest)
  if (prefix === 'cookie') return pairIn(fieldOf(request.headers, 'cookie').split(/; */), rest)
  if (prefix === 'upstream_http') return fieldOf(request.upstreamHeaders, rest)
  return fieldOf(prefix === 'http' ? request.headers : (request.response?.headers ?? []), rest)
}

function mapped(turn: RequestContext, { source, exact, patterns, otherwise }: VariableMap): string {
  const key = expand(turn, source)
  const matched = (): string | undefined =>
    key === '' ? undefined : patterns.find(([pattern]) => matches(turn.request, pattern, key))?.[1]
  return expand(turn, exact.get(key.toLowerCase()) ?? matched() ?? otherwise)
}

/** Whether a pattern occurs in a text. If so, its groups become the request's captures and variables. */
export function matches(request: Pick<Request, 'captures' | 'variables'>, pattern: string, text: string): boolean {
  const found = compile(pattern).find(text)
  if (!found) return false
  if (found.groups.length > 1) request.captures = found.groups
  for (const [name, value] of found.named) request.variables.set(name.toLowerCase(), value)
  return true
}
