import type { Errno } from '../../contract/process.ts'
import { plainPeer, splitUrl } from '../../lab/nginx/config.ts'
import { concat } from '../../lib/bytes.ts'
import { msToNs } from '../../lib/time.ts'
import {
  advance,
  finish as finishDecoding,
  httpDecoder,
  takeBody,
  type HttpDecoder,
} from '../../protocols/http/decoder.ts'
import { getHeader } from '../../protocols/http/header.ts'
import { explainOnce } from '../explain-once.ts'
import { choose, createUpstreamGroup, release } from './balancer.ts'
import { responseHeadSize } from './header-limits.ts'
import { logError } from './log.ts'
import { requestHead, responseHeaders, upstreamUri } from './proxy-messages.ts'
import { finish, frameBody, hangUp, startResponse, send } from './response.ts'
import type { Outcome, Proxying, Timer, RequestContext } from './state.ts'
import { expand } from './variables.ts'

/**
 * Passes a request to an upstream, over a connection of its own. A function that returns an outcome has given up, and
 * leaves the response to its caller. Source: nginx/src/http/ngx_http_upstream.c
 */

type Failure = 'error' | 'timeout' | 'invalid_header'

const MAX_CONNECTIONS = 1024

const error = (status: number): Outcome => ({ kind: 'error', status })
const secondOf = ({ io }: RequestContext): number => Math.floor(io.wall / 1000)
export const streamDecoder = (role: HttpDecoder['role']): HttpDecoder => ({
  ...httpDecoder(role, Number.MAX_SAFE_INTEGER),
  charset: 'latin1',
})

/** Begins once the whole body has arrived, and is called again then. */
export function startProxy(turn: RequestContext): Outcome | null {
  const { io, state, request } = turn
  const pass = request.scope.proxy!
  const proxying: Proxying = (request.proxying = {
    phase: 'body',
    uri: '',
    group: null,
    tried: [],
    member: null,
    fd: null,
    timer: null,
    began: io.now,
    wasSent: false,
    decoder: streamDecoder('response'),
    buffer: null,
    isPaused: false,
  })
  if (!request.isComplete) return null
  if (pass.lacking) return unavailable(turn, pass.lacking)
  const written = expand(turn, pass.url)
  const url = splitUrl(written)
  if (!url) return giveUp(turn, `invalid URL prefix in "${written}"`, 500)
  request.proxyHost = { authority: url.authority, port: url.port }
  proxying.uri = upstreamUri(turn, pass, url.uri)
  proxying.group = state.groups.get(url.authority.toLowerCase()) ?? null
  if (proxying.group) return attempt(turn)
  if (state.omitted.includes(url.host.toLowerCase())) return leftOut(turn, url.host)
  if (/^[\d.]+$/.test(url.host)) return resolved(turn, [url.host])
  if (!request.scope.settings.hasResolver) return giveUp(turn, `no resolver defined to resolve ${url.host}`, 502)
  Object.assign(proxying, { phase: 'resolving', fd: io.lookUp(url.host) })
  state.clientOf.set(proxying.fd!, request.fd)
  return null
}

export function resolved(turn: RequestContext, addresses: string[] | null): Outcome | null {
  const { authority, port } = turn.request.proxyHost!
  const host = authority.split(':')[0]!
  disconnect(turn, false)
  if (!addresses?.length)
    return giveUp(
      turn,
      `${host} could not be resolved (${addresses ? '3: Host not found' : '110: Operation timed out'})`,
      502,
    )
  const peers = [{ ...plainPeer(host, port), written: host, place: '' }]
  turn.request.proxying!.group = createUpstreamGroup(host, { method: 'round-robin', peers }, () => addresses)
  return attempt(turn)
}

function giveUp(turn: RequestContext, message: string, status: number): Outcome {
  logError(turn, message)
  turn.request.proxying = null
  return error(status)
}

/** A 502 for which the lab is to blame, and not the project. */
function unavailable(turn: RequestContext, because: string): Outcome {
  explainOnce(turn.io, turn.state, 'unsupported', `nginx responds with 502, because ${because}`)
  return giveUp(turn, because, 502)
}

const leftOut = (turn: RequestContext, host: string): Outcome =>
  unavailable(turn, `\`${host}\` is left out of the lab. Send requests to the paths of the other services`)

function attempt(turn: RequestContext): Outcome | null {
  const { io, state, request } = turn
  const proxying = request.proxying!
  const group = proxying.group!
  // This ends the circle if nginx passes requests to itself.
  if (state.clientOf.size >= MAX_CONNECTIONS)
    return giveUp(turn, `${MAX_CONNECTIONS} worker_connections are not enough while connecting to upstream`, 500)
  const member = choose(group, proxying.tried, request.remote.host, secondOf(turn))
  const address = member ? `${member.address || member.host}:${member.port}` : group.name
  request.attempts.push({ address, status: member ? 0 : 502, began: io.now, ended: null })
  if (!member) return giveUp(turn, 'no live upstreams while connecting to upstream', 502)
  if (member.address === '') return leftOut(turn, member.host)
  const fd = io.connect(member.address, member.port, request.work)
  Object.assign(proxying, { phase: 'connecting', member, fd, decoder: streamDecoder('response') })
  state.clientOf.set(fd, request.fd)
  wait(turn, request.scope.settings.connectTimeout)
  return null
}

/** Starts the timeout again; null stops it. */
function wait({ io, request }: RequestContext, ms: number | null): void {
  const proxying = request.proxying!
  if (proxying.timer !== null) io.cancel(proxying.timer)
  proxying.timer = ms === null ? null : io.at(io.now + msToNs(ms), { late: request.fd } satisfies Timer)
}

/** Ends the present attempt. */
export function disconnect(turn: RequestContext, hasFailed: boolean, doing = ''): void {
  const { io, state, request } = turn
  const proxying = request.proxying!
  const { fd, member, group } = proxying
  wait(turn, null)
  if (fd !== null) {
    io.close(fd)
    state.clientOf.delete(fd)
  }
  Object.assign(proxying, { fd: null, member: null })
  if (!member) return
  request.attempts.at(-1)!.ended = io.now
  if (release(group!, member, hasFailed, secondOf(turn)))
    logError(turn, `upstream server temporarily disabled while ${doing}`, 'warn')
}

const DOING: Partial<Record<Proxying['phase'], string>> = {
  connecting: 'connecting to upstream',
  sending: 'sending request to upstream',
  waiting: 'reading response header from upstream',
  relaying: 'reading upstream',
  tunnel: 'proxying upgraded connection',
}

/** Whether `proxy_next_upstream` allows another attempt after this kind of failure. */
function mayRetry({ io, request }: RequestContext, kind: string): boolean {
  const { nextUpstream, nextUpstreamTries, nextUpstreamTimeout } = request.scope.settings
  const { group, tried, wasSent, began } = request.proxying!
  const isRisky = wasSent && ['POST', 'PATCH', 'LOCK'].includes(request.method)
  return (
    nextUpstream.includes(kind) &&
    !nextUpstream.includes('off') &&
    (!isRisky || nextUpstream.includes('non_idempotent')) &&
    tried.length < Math.min(group!.members.filter(({ isDown }) => !isDown).length, nextUpstreamTries || Infinity) &&
    (nextUpstreamTimeout === 0 || io.now - began < msToNs(nextUpstreamTimeout))
  )
}

function fail(turn: RequestContext, kind: Failure, message: string): Outcome | null {
  const { request } = turn
  const { phase, buffer } = request.proxying!
  logError(turn, `${message} while ${DOING[phase]}`)
  if (phase === 'relaying' || phase === 'tunnel') {
    // The status has been decided, so the client can only tell from the missing end.
    send(turn, buffer ?? [])
    disconnect(turn, false)
    hangUp(turn, 502)
    return null
  }
  const status = kind === 'timeout' ? 504 : 502
  request.attempts.at(-1)!.status = status
  disconnect(turn, true, DOING[phase])
  if (mayRetry(turn, kind)) return attempt(turn)
  request.proxying = null
  return error(status)
}

export const timedOut = (turn: RequestContext): Outcome | null =>
  fail(turn, 'timeout', 'upstream timed out (110: Connection timed out)')

const ERRORS: Partial<Record<Errno, string>> = {
  EHOSTUNREACH: '113: No route to host',
  ETIMEDOUT: '110: Connection timed out',
  ECONNRESET: '104: Connection reset by peer',
}

export function upstreamConnected(
  turn: RequestContext,
  isConnected: boolean,
  errno: Errno = 'ECONNREFUSED',
): Outcome | null {
  const { io, request } = turn
  const proxying = request.proxying!
  if (!isConnected) return fail(turn, 'error', `connect() failed (${ERRORS[errno] ?? '111: Connection refused'})`)
  io.send(proxying.fd!, concat([requestHead(turn, proxying.uri), ...request.body]), request.work)
  Object.assign(proxying, { phase: 'sending', wasSent: true })
  if (io.full(proxying.fd!)) wait(turn, request.scope.settings.sendTimeout)
  else upstreamDrained(turn)
  return null
}

export function upstreamDrained(turn: RequestContext): void {
  const proxying = turn.request.proxying!
  if (proxying.phase === 'tunnel') turn.io.resume(turn.request.fd)
  if (proxying.phase !== 'sending') return
  proxying.phase = 'waiting'
  wait(turn, turn.request.scope.settings.readTimeout)
}

export function upstreamData(turn: RequestContext, bytes: Uint8Array): Outcome | null {
  const { io, request } = turn
  const proxying = request.proxying!
  const { decoder } = proxying
  if (proxying.phase === 'tunnel') return tunnelToClient(turn, bytes)
  if (proxying.phase === 'sending') upstreamDrained(turn)
  for (let at = 0; ; at = decoder.offset) {
    const met = advance(decoder, bytes, at, io.now, request.method)
    if (met === 'off')
      return fail(turn, 'invalid_header', `upstream sent invalid ${decoder.head ? 'chunked response' : 'header'}`)
    if (met !== 'head') {
      if (proxying.phase === 'relaying') relay(turn, met === 'end')
      return null
    }
    if (responseHeadSize(decoder.head!) > request.scope.settings.bufferSize)
      return fail(turn, 'invalid_header', 'upstream sent too big header')
    const { status } = decoder.head!
    request.attempts.at(-1)!.status = status
    request.upstreamHeaders = decoder.head!.headers
    if (mayRetry(turn, `http_${status}`)) {
      disconnect(turn, status !== 403 && status !== 404, DOING.waiting)
      return attempt(turn)
    }
    const { interceptErrors, errorPages } = request.scope.settings
    if (interceptErrors && errorPages.some(({ code }) => code === status)) {
      disconnect(turn, false)
      request.proxying = null
      return error(status)
    }
    beginResponse(turn)
    if (status === 101) return tunnelToClient(turn, bytes.slice(decoder.offset))
  }
}

function beginResponse(turn: RequestContext): void {
  const { request } = turn
  const proxying = request.proxying!
  const head = proxying.decoder.head!
  const status = request.errorStatus || head.status
  const bytes = startResponse(
    turn,
    status,
    status === head.status ? head.reason : undefined,
    responseHeaders(turn, head.headers),
  )
  const wish = getHeader(head, 'x-accel-buffering')?.toLowerCase()
  const buffers = head.status !== 101 && (wish === undefined ? request.scope.settings.buffering : wish !== 'no')
  Object.assign(proxying, { phase: head.status === 101 ? 'tunnel' : 'relaying', buffer: buffers ? [bytes] : null })
  if (!buffers) send(turn, [bytes])
}

/** The size of one of `proxy_buffers`. nginx passes a buffer on when it is full, or when a chunk in it is complete. */
const BUFFER = 4096
/** What nginx would write to a temporary file for a slow client, before it stops reading. */
const SPOOLED = 16 * 1024 * 1024

function relay(turn: RequestContext, isLast: boolean): void {
  const proxying = turn.request.proxying!
  const { decoder, buffer } = proxying
  const isChunked = getHeader(decoder.head!, 'transfer-encoding') !== undefined
  if (isLast || buffer === null || decoder.kept >= (isChunked ? 1 : BUFFER))
    send(turn, [...(buffer?.splice(0) ?? []), ...frameBody(turn, takeBody(decoder), isLast)])
  if (!isLast) return readOn(turn)
  disconnect(turn, false)
  finish(turn)
}

/** Waits for more from the upstream, unless the client is too far behind. */
function readOn(turn: RequestContext): void {
  const { io, request } = turn
  const proxying = request.proxying!
  proxying.isPaused = io.full(request.fd) && (proxying.buffer === null || io.backlog(request.fd) > SPOOLED)
  if (proxying.isPaused) io.pause(proxying.fd!)
  wait(turn, proxying.isPaused ? null : request.scope.settings.readTimeout)
}

export function clientDrained(turn: RequestContext): void {
  const { proxying } = turn.request
  if (!proxying?.isPaused || proxying.fd === null) return
  turn.io.resume(proxying.fd)
  readOn(turn)
}

function tunnelToClient(turn: RequestContext, bytes: Uint8Array): null {
  turn.request.response!.sent += bytes.length
  send(turn, [bytes])
  readOn(turn)
  return null
}

/** Traffic in either direction keeps an upgraded connection from its timeout. */
export function tunnelToUpstream(turn: RequestContext, bytes: Uint8Array): void {
  const { io, request } = turn
  const { fd, isPaused } = request.proxying!
  io.send(fd!, bytes, request.work)
  if (io.full(fd!)) io.pause(request.fd)
  if (!isPaused) wait(turn, request.scope.settings.readTimeout)
}

export function upstreamClosed(turn: RequestContext, errno?: Errno): Outcome | null {
  const { phase, decoder } = turn.request.proxying!
  if (errno) return fail(turn, 'error', `recv() failed (${ERRORS[errno] ?? ERRORS.ECONNRESET})`)
  if (phase === 'tunnel') {
    disconnect(turn, false)
    hangUp(turn, 101)
  } else if (phase === 'relaying' && finishDecoding(decoder) === 'end') relay(turn, true)
  else {
    if (phase === 'relaying') turn.request.proxying!.buffer?.push(...frameBody(turn, takeBody(decoder)))
    return fail(turn, 'error', 'upstream prematurely closed connection')
  }
  return null
}
