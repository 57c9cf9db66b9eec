import { splitUrl, type ProxyPass } from '../../lab/nginx/config.ts'
import { getHeader } from '../../protocols/http/header.ts'
import { compile, patternProblem } from '../../protocols/re2/regexp.ts'
import { toAbsoluteUrl, headBytes, without } from './response.ts'
import type { Headers, RequestContext } from './state.ts'
import { escapePath, withQuery } from './uri.ts'
import { expand } from './variables.ts'

/** What a proxy changes in requests and responses. Source: nginx/src/http/modules/ngx_http_proxy_module.c */

/** The URI for the upstream. `given`: that of `proxy_pass`, with its variables replaced. */
export function upstreamUri({ request }: RequestContext, { url, prefix }: ProxyPass, given: string): string {
  const { uri, args, target, isInternal, hasLeftLocation } = request
  if (given !== '' && url.includes('$')) return given.startsWith('?') ? `/${given}` : given
  if (given === '' && !isInternal) return target
  const path = given === '' || hasLeftLocation ? uri : uri.slice(prefix.length)
  return withQuery(
    (hasLeftLocation ? '' : given) + (isInternal || target.includes('%') ? escapePath(path) : path),
    args,
  )
}

export function requestHead(turn: RequestContext, uri: string): Uint8Array {
  const { request } = turn
  const { setHeaders, httpVersion } = request.scope.settings
  const hasLength = ['content-length', 'transfer-encoding'].some((name) => getHeader(request, name) !== undefined)
  const defaults: Headers = [
    ['Host', '$proxy_host'],
    ['Connection', 'close'],
    ['Content-Length', hasLength ? String(request.body.reduce((sum, { length }) => sum + length, 0)) : ''],
    ...['Transfer-Encoding', 'TE', 'Keep-Alive', 'Expect', 'Upgrade'].map((name): [string, string] => [name, '']),
  ]
  const namesOf = (headers: Headers): string[] => headers.map(([name]) => name.toLowerCase())
  const set = [...setHeaders, ...without(defaults, namesOf(setHeaders))]
  return headBytes(`${request.method} ${uri} HTTP/${httpVersion}`, [
    ...set.map(([name, value]): [string, string] => [name, expand(turn, value)]).filter(([, value]) => value !== ''),
    ...without(request.headers, namesOf(set)),
  ])
}

const HIDDEN = [
  'date',
  'server',
  'x-pad',
  ...['expires', 'redirect', 'limit-rate', 'buffering', 'charset'].map((one) => `x-accel-${one}`),
]

export function responseHeaders(turn: RequestContext, headers: Headers): Headers {
  const { hideHeaders, passHeaders } = turn.request.scope.settings
  const hidden = [...HIDDEN, ...hideHeaders].filter((name) => !passHeaders.includes(name))
  return without(headers, [...hidden, 'connection', 'keep-alive', 'transfer-encoding']).map(([name, value]) => [
    name,
    name.toLowerCase() === 'location' ? redirected(turn, value) : value,
  ])
}

/** Applies `proxy_redirect`. */
function redirected(turn: RequestContext, location: string): string {
  const { settings, proxy } = turn.request.scope
  for (const [from = '', to] of settings.redirects) {
    if (to === undefined) {
      const { url, prefix } = proxy!
      if (from === 'off' || url.includes('$')) continue
      const [old, own] = splitUrl(url)!.uri === '' ? [`${url}/`, '/'] : [url, prefix]
      if (location.startsWith(old)) return toAbsoluteUrl(turn, own + location.slice(old.length))
    } else if (from.startsWith('~')) {
      const pattern = from.replace(/^~\*/, '~(?i)').slice(1)
      const found = patternProblem(pattern) === null && compile(pattern).find(location)
      if (found)
        return toAbsoluteUrl(turn, expand({ ...turn, request: { ...turn.request, captures: found.groups } }, to))
    } else if (location.startsWith(expand(turn, from)))
      return toAbsoluteUrl(turn, expand(turn, to) + location.slice(expand(turn, from).length))
  }
  return location
}
