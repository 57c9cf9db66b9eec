import { bytesOfByteString, concat, toHex } from '../../lib/bytes.ts'
import { msToNs } from '../../lib/time.ts'
import { advance, takeBody, type Head } from '../../protocols/http/decoder.ts'
import { getHeader } from '../../protocols/http/header.ts'
import type { ServerIo } from '../server.ts'
import { refuseLargeHead } from './header-limits.ts'
import { logError } from './log.ts'
import { defaultServer, findVirtualServer } from './matching.ts'
import { followOutcome, route } from './phases.ts'
import { tunnelToUpstream } from './proxy.ts'
import type { Client, Request, State, Timer, RequestContext } from './state.ts'
import { normalizePath, splitQuery } from './uri.ts'

/** Reads requests from a client's connection, one at a time, and ends each once it has been answered. */
export function readRequests(io: ServerIo, state: State, client: Client): void {
  const { decoder } = client
  while (state.clients.has(client.fd)) {
    const { request } = client
    if (request?.isAnswered && request.isComplete) {
      endRequest(io, state, client, request)
      continue
    }
    if (request?.isComplete && request.proxying?.phase !== 'tunnel') return
    const bytes = client.held.length === 1 ? client.held[0]! : concat(client.held)
    client.held = []
    if (request?.isComplete) return bytes.length > 0 ? tunnelToUpstream({ io, state, request }, bytes) : undefined
    const met = advance(decoder, bytes, 0, io.now)
    if (decoder.offset < bytes.length) client.held = [bytes.subarray(decoder.offset)]
    if (met === 'head') begin(io, state, client, decoder.head!)
    else if (met === 'off') refuse(io, state, client)
    else if (request) readBody({ io, state, request }, client, met === 'end')
    if (met === null) return
  }
}

function endRequest(io: ServerIo, state: State, client: Client, request: Request): void {
  client.request = null
  if (!request.keepsAlive) return closeClient(io, state, client)
  const idle: Timer = { idle: client.fd }
  client.idleTimer = io.at(io.now + msToNs(request.scope.settings.keepaliveTimeout), idle)
}

export function closeClient(io: ServerIo, state: State, { fd, idleTimer }: Client): void {
  if (idleTimer !== null) io.cancel(idleTimer)
  io.close(fd)
  state.clients.delete(fd)
}

function newRequest(io: ServerIo, state: State, client: Client, head: Head): Request {
  const { fd, idleTimer } = client
  if (idleTimer !== null) io.cancel(idleTimer)
  client.idleTimer = null
  const port = io.portOf(fd)
  const protocol = head.isOld ? 'HTTP/1.0' : 'HTTP/1.1'
  const [, authority = getHeader(head, 'host') ?? '', target = head.path] =
    /^https?:\/\/([^/]+)(\/.*)$/i.exec(head.path) ?? []
  const host = authority.toLowerCase().replace(/\.?(:\d*)?$/, '')
  const captures = { captures: [], variables: new Map<string, string>() }
  const server = findVirtualServer(state.config, port, host, captures)
  const first = defaultServer(state.config, port)
  const allowed =
    server.settings.underscoresInHeaders || first.settings.underscoresInHeaders ? /^[\w-]+$/ : /^[a-z\d-]+$/i
  const connection = getHeader(head, 'connection')?.toLowerCase() ?? ''
  return (client.request = {
    fd,
    work: { fd, at: io.now },
    port,
    isSecure: first.listens.some((one) => one.port === port && one.isSecure),
    remote: io.addressOf(fd),
    id: toHex(io.random(16)),
    line: `${head.method} ${head.path} ${protocol}`,
    method: head.method,
    protocol,
    target,
    headers: head.headers.filter(([name]) => allowed.test(name)),
    host,
    uri: normalizePath(splitQuery(target)[0]) ?? '',
    args: splitQuery(target)[1] ?? '',
    isInternal: false,
    hasLeftLocation: false,
    changesLeft: 10,
    server,
    location: null,
    scope: server,
    ...captures,
    body: [],
    isComplete: false,
    keepsAlive: head.isOld ? connection.includes('keep-alive') : !connection.includes('close'),
    errorStatus: null,
    proxying: null,
    attempts: [],
    proxyHost: null,
    upstreamHeaders: [],
    response: null,
    isAnswered: false,
  })
}

function begin(io: ServerIo, state: State, client: Client, head: Head): void {
  const request = newRequest(io, state, client, head)
  const turn = { io, state, request }
  const isMalformed = request.uri === '' || (request.host === '' && !head.isOld)
  const tooLarge = refuseLargeHead(head, defaultServer(state.config, request.port).settings.headerBuffers)
  if (tooLarge) request.keepsAlive = false
  const status = tooLarge ?? (isMalformed ? 400 : null)
  followOutcome(turn, status ? { kind: 'error', status } : route(turn))
  if (getHeader(head, 'expect')?.toLowerCase() !== '100-continue') return
  // A client that has its response already will not send the body.
  if (request.isAnswered) Object.assign(request, { isComplete: true, keepsAlive: false })
  else io.send(client.fd, bytesOfByteString('HTTP/1.1 100 Continue\r\n\r\n'))
}

/** Responds to bytes that are not HTTP. */
function refuse(io: ServerIo, state: State, client: Client): void {
  const request = client.request ?? newRequest(io, state, client, { method: 'GET', path: '/', status: 0, headers: [] })
  if (request.headers.length === 0) request.line = '-'
  Object.assign(request, { isComplete: true, keepsAlive: false, proxying: null, errorStatus: 0 })
  if (!request.isAnswered) followOutcome({ io, state, request }, { kind: 'error', status: 400 })
}

/** Keeps the body for the upstream, or discards it if the request has been answered. */
function readBody(turn: RequestContext, { decoder }: Client, isLast: boolean): void {
  const { request } = turn
  const parts = takeBody(decoder)
  request.isComplete = isLast
  if (request.isAnswered) return
  for (const part of parts) request.body.push(part)
  const { maxBody } = request.scope.settings
  if (maxBody > 0 && decoder.size > maxBody && request.errorStatus === null) {
    Object.assign(request, { proxying: null, body: [] })
    logError(turn, `client intended to send too large chunked body: ${decoder.size} bytes`)
    followOutcome(turn, { kind: 'error', status: 413 })
  } else if (isLast) followOutcome(turn, { kind: 'proxy' })
}
