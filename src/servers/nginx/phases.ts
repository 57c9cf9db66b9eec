import type { Settings } from '../../lab/nginx/config.ts'
import { getHeader } from '../../protocols/http/header.ts'
import { logError } from './log.ts'
import { matchLocation } from './matching.ts'
import { startProxy } from './proxy.ts'
import { errorPage, hangUp, respond } from './response.ts'
import { REDIRECTS, runScript } from './rewrite.ts'
import type { Outcome, RequestContext } from './state.ts'
import { serveFile, tryFiles } from './static-files.ts'
import { escapePath, splitQuery, withQuery } from './uri.ts'
import { expand } from './variables.ts'

/** The way of a request through nginx. Source: https://nginx.org/en/docs/dev/development_guide.html#http_phases */

/** After these errors, nginx closes the connection. */
const CLOSING = [400, 413, 414, 500, 501]

/** Follows an outcome, through internal redirects and error pages, until the request is answered or has to wait. */
export function followOutcome(turn: RequestContext, first: Outcome | null): void {
  for (let outcome = first; outcome !== null;) {
    if (outcome.kind === 'content') return respond(turn, outcome)
    if (outcome.kind === 'proxy') outcome = startProxy(turn)
    else if (outcome.kind === 'redirect') outcome = redirect(turn, outcome.uri)
    else if (outcome.status === 444) return hangUp(turn, 444)
    else outcome = onError(turn, outcome.status, outcome.location)
  }
}

export function route(turn: RequestContext): Outcome {
  const { request } = turn
  Object.assign(request, { scope: request.server, location: null })
  const end = runScript(turn, request.server.script)
  return typeof end === 'boolean' ? findLocation(turn) : end
}

function findLocation(turn: RequestContext): Outcome {
  const { request } = turn
  const found = matchLocation(request.server.locations, request.uri, request)
  Object.assign(request, {
    location: found?.location ?? null,
    scope: found?.location ?? request.server,
    hasLeftLocation: false,
  })
  const { isInternal, maxBody } = request.scope.settings
  if (isInternal && !request.isInternal) return { kind: 'error', status: 404 }
  const length = Number(getHeader(request, 'content-length') ?? 0)
  if (maxBody > 0 && length > maxBody && request.errorStatus === null) {
    logError(turn, `client intended to send too large body: ${length} bytes`)
    return { kind: 'error', status: 413 }
  }
  if (!found?.lacksSlash) return inLocation(turn)
  return { kind: 'error', status: 301, location: withQuery(escapePath(found.location.path), request.args) }
}

function inLocation(turn: RequestContext): Outcome {
  const { request } = turn
  const end = runScript(turn, request.location?.script ?? [])
  if (end === true) return cycle(turn, 'processing') ?? findLocation(turn)
  if (end !== false) return end
  const { settings, tryFiles: choices, proxy } = request.scope
  if (!isAllowed(settings, request.remote.host)) {
    logError(turn, 'access forbidden by rule')
    return { kind: 'error', status: 403 }
  }
  return (choices && tryFiles(turn, choices)) ?? (proxy ? { kind: 'proxy' } : serveFile(turn))
}

function cycle(turn: RequestContext, doing: string, uri = turn.request.uri): Outcome | null {
  if (turn.request.changesLeft-- > 0) return null
  logError(turn, `rewrite or internal redirection cycle while ${doing} "${uri}"`)
  return { kind: 'error', status: 500 }
}

function redirect(turn: RequestContext, target: string): Outcome {
  const { request } = turn
  const [uri, args] = splitQuery(target)
  const isNamed = target.startsWith('@')
  const endless = cycle(turn, isNamed ? 'redirect to named location' : 'internally redirecting to', uri)
  if (endless) return endless
  request.isInternal = true
  if (!isNamed) {
    Object.assign(request, { uri, args: args ?? '' })
    return route(turn)
  }
  const location = request.server.locations.find(({ path }) => path === target)
  if (!location) {
    logError(turn, `could not find named location "${target}"`)
    return { kind: 'error', status: 500 }
  }
  Object.assign(request, { location, scope: location })
  return inLocation(turn)
}

function onError(turn: RequestContext, status: number, location?: string): Outcome {
  const { request } = turn
  if (CLOSING.includes(status)) request.keepsAlive = false
  const mayRedirect = request.errorStatus === null && request.changesLeft >= 0
  const page = mayRedirect ? request.scope.settings.errorPages.find(({ code }) => code === status) : undefined
  request.errorStatus = 0
  if (!page) return errorPage(turn, status, location)
  const uri = expand(turn, page.uri)
  if (!/^[/@]/.test(uri)) return errorPage(turn, REDIRECTS.includes(page.status) ? page.status : 302, uri)
  request.errorStatus = page.status === -1 ? status : page.status
  if (uri.startsWith('/') && request.method !== 'HEAD') request.method = 'GET'
  return { kind: 'redirect', uri }
}

const numberOf = (address: string): number => address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0)

/** The first `allow` or `deny` that covers the address decides. */
function isAllowed({ access }: Settings, address: string): boolean {
  const covers = (range: string): boolean => {
    const [network = '', bits = '32'] = range.split('/')
    const size = 2 ** (32 - Number(bits))
    return range === 'all' || Math.floor(numberOf(network) / size) === Math.floor(numberOf(address) / size)
  }
  return access.find(({ range }) => covers(range))?.allows ?? true
}
