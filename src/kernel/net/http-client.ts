import type { PodRequest } from '../../contract/cluster.ts'
import { isMethod, type HttpRequest } from '../../contract/commands.ts'
import type { NetworkProbe } from '../../contract/lab.ts'
import { concat } from '../../lib/bytes.ts'
import { healthRequest, healthResponse } from '../../protocols/grpc/health.ts'
import { msToNs } from '../../lib/time.ts'
import type { ProcessInput } from '../../contract/process.ts'
import { notify } from '../cluster/notify.ts'
import { emit, processAt, schedule, unschedule, type Kernel } from '../kernel.ts'
import type { Call, CallOutcome, Copy } from '../state.ts'
import type { Conn, End } from './connection-state.ts'
import { callerIp, isAddress, isLoopback, queryResolver } from './dns.ts'
import { callerSends } from './grpc-tap.ts'
import { send } from './tcp-transmission.ts'
import { publishedAt, explainUnpublishedPort } from './published-ports.ts'
import { CONNECT_ERRORS } from './socket-events.ts'
import { close, dial, ephemeralPort } from './tcp-connection.ts'
import { handshakeError } from './tls.ts'
import { TLS_1_2, TLS_1_3, encodeTlsFrame } from './tls-frames.ts'
import { CALL_ERRORS } from '../../contract/call-errors.ts'

/**
 * The kernel's own HTTP client, for the learner's `http` commands and for health probes. Each request has its own
 * connection over the same network, so faults, refusals and the log are the same as for calls between services.
 */
const TIMEOUT_MS = 30_000
const URL_FORM = /^https?:\/\/([^\s/:?#@[\]]+)(?::(\d{1,5}))?(\/[^\s#]*|\?[^\s#]*)?(?:#.*)?$/i

export function startHttp(k: Kernel, request: HttpRequest): void {
  const from = request.from ?? 'client'
  const url = URL_FORM.exec(request.url)
  const tls = /^https:/i.test(request.url)
  const port = Number(url?.[2] ?? (tls ? 443 : 80))
  const fail = (error: string): void => {
    emit(k, 'client.failed', from, { request: request.id, error })
  }
  if (!url || port > 65535 || port === 0)
    return fail(`cannot request "${request.url}": a URL looks like http://service:port/path`)
  const unsendable = whyUnsendable(request)
  if (unsendable !== null) return fail(unsendable)
  const path = url[3] ?? '/'
  const call = newCall(
    k,
    {
      from,
      kind: 'http',
      bytes: null,
      p: -1,
      generation: 0,
      request,
      authority: url[2] === undefined ? (url[1] as string) : `${url[1]}:${url[2]}`,
      host: url[1] as string,
      port,
      tls,
      path: path.startsWith('?') ? `/${path}` : path,
    },
    request.timeout ?? TIMEOUT_MS,
  )
  resolve(k, call)
}

const HEADER_NAME = /^[!#$%&'*+.^`|~\w-]+$/

/** Why a request cannot be sent, or null. No server could parse such a request, so there would be no answer. */
function whyUnsendable({ method, headers }: HttpRequest): string | null {
  if (!isMethod(method)) return `cannot request with the method "${method}": it is a word such as GET or POST`
  const bad = headers.find(
    ([name, value]) => !HEADER_NAME.test(name) || (/^content-length$/i.test(name) && !/^\d{1,15}$/.test(value)),
  )
  return bad
    ? `cannot request with the header "${bad[0]}: ${bad[1]}": ${HEADER_NAME.test(bad[0]) ? 'it is a number of bytes' : 'its name is a word such as Accept'}`
    : null
}

/**
 * Starts a health probe. As with Docker, it comes from inside the process's own container, so it crosses no link and no
 * fault affects it.
 */
export function startProbe(k: Kernel, p: number, probe: NetworkProbe, timeoutMs: number): void {
  const { name, generation } = processAt(k, p)
  const { port } = probe
  const request: HttpRequest | null =
    probe.kind === 'tcp'
      ? null
      : { id: '', method: probe.method ?? 'GET', url: '', headers: [['user-agent', 'healthcheck']], body: '' }
  const call = newCall(
    k,
    {
      from: name,
      kind: 'probe',
      bytes: null,
      p,
      generation,
      request,
      authority: `localhost:${port}`,
      host: '127.0.0.1',
      port,
      path: probe.kind === 'tcp' ? '' : probe.path,
      tls: false,
    },
    timeoutMs,
  )
  connect(k, call, '127.0.0.1')
}

const KUBELET = 'kube-probe/1.34'

/** Starts a kubelet's probe or hook. It goes to the pod's address, but from its own node, so no fault affects it. */
export function startPodRequest(k: Kernel, p: number, probe: PodRequest, timeoutMs: number, token: string): void {
  const { name: from, generation, ip: host } = processAt(k, p)
  const { port } = probe
  const authority = `${host}:${port}`
  const asked: Pick<Call, 'bytes' | 'request' | 'path' | 'tls' | 'received'> = {
    bytes: null,
    request: null,
    path: '',
    tls: false,
  }
  if (probe.kind === 'grpc') {
    asked.bytes = healthRequest(authority, probe.service, KUBELET)
    asked.received = new Uint8Array()
  } else if (probe.kind !== 'tcp') {
    const headers = [...(probe.headers ?? [])]
    if (!headers.some(([name]) => /^user-agent$/i.test(name))) headers.push(['user-agent', KUBELET])
    asked.request = { id: '', method: 'GET', url: '', headers, body: '' }
    asked.path = probe.path
    asked.tls = probe.tls ?? false
  }
  connect(
    k,
    newCall(k, { from, kind: 'probe', p, generation, token, authority, host, port, ...asked }, timeoutMs),
    host,
  )
}

/** No health check's response is as long. Whatever sends more runs into the timeout. */
const MAX_HEALTH_BYTES = 65_536

function onHealthData(k: Kernel, call: Call, received: Uint8Array, bytes: Uint8Array): void {
  if (received.length > MAX_HEALTH_BYTES) return
  call.received = concat([received, bytes])
  const response = healthResponse(call.received)
  if (response) end(k, call, { ok: true, status: 0, response })
}

/** Repeats a request for a faulty proxy, in the caller's name and over a new connection (SPEC F14). */
export function startCopy(k: Kernel, copy: Copy): void {
  const call = newCall(
    k,
    {
      from: copy.from,
      kind: 'copy',
      bytes: copy.bytes,
      p: -1,
      generation: 0,
      request: null,
      authority: '',
      host: copy.address,
      port: copy.port,
      path: '',
      tls: copy.tls,
    },
    TIMEOUT_MS,
  )
  connect(k, call, copy.address)
  const conn = call.conn === null ? undefined : k.state.conns.get(call.conn)
  if (conn) conn.copyOf = copy.fault
}

function newCall(
  k: Kernel,
  call: Omit<Call, 'id' | 'conn' | 'secured' | 'timeoutMs' | 'timeoutSeq'>,
  timeoutMs: number,
): Call {
  const id = k.state.nextCall++
  const timeoutSeq = schedule(k, k.state.now + msToNs(timeoutMs), { kind: 'call.timeout', call: id })
  const made: Call = { ...call, id, conn: null, secured: 'no', timeoutMs, timeoutSeq }
  k.state.calls.set(id, made)
  return made
}

function resolve(k: Kernel, call: Call): void {
  const published = isLoopback(call.host) ? publishedAt(k, call.port) : null
  if (published) {
    call.host = published.service
    call.port = published.port
  } else if (isLoopback(call.host)) {
    fail(k, call, `${CALL_ERRORS.refused}: ${explainUnpublishedPort(k, call.port)}`)
    return
  }
  // The name is looked up now, although the answer arrives after the round trip, so the order of the requests decides
  // which replica each one gets.
  const { addresses, after, why } = queryResolver(k, { name: call.from, service: call.from }, null, call.host)
  schedule(k, k.state.now + after, { kind: 'call.dial', call: call.id, address: addresses[0] ?? null, why })
}

export function onDial(k: Kernel, call: Call, address: string | null, why: string | null): void {
  if (!isAddress(call.host)) emit(k, 'dns', call.from, { name: call.host, ok: address !== null })
  if (address === null) {
    const names = k.request.lab.services.map((s) => s.name).join(', ')
    if (why === null && k.cluster)
      fail(k, call, `no such host: "${call.host}": the cluster has no Service of that name`)
    else if (why === 'timeout') fail(k, call, `the resolver did not answer for "${call.host}"`)
    else
      fail(
        k,
        call,
        why === null
          ? `no such host: "${call.host}"; the lab has ${names}`
          : `no such host: "${call.host}": the resolver says NXDOMAIN`,
      )
  } else connect(k, call, address)
}

function connect(k: Kernel, call: Call, address: string): void {
  const probe = call.kind === 'probe'
  const ip = probe ? processAt(k, call.p).ip : callerIp(k, call.from)
  const twin = k.state.processes.find((p) => p.name === call.from)
  const end: End = {
    owner: 'call',
    name: call.from,
    service: twin?.service ?? call.from,
    ip,
    port: ephemeralPort(k),
    p: call.id,
    generation: 0,
    fd: 0,
    state: 'live',
  }
  call.conn = dial(
    k,
    { end, service: null, quiet: probe, call: call.id, request: call.request?.id },
    address,
    call.port,
  ).id
}

export function onCallInput(k: Kernel, call: Call, input: ProcessInput): void {
  const conn = call.conn === null ? undefined : k.state.conns.get(call.conn)
  if (input.kind === 'connect_failed') fail(k, call, CONNECT_ERRORS[input.errno] ?? input.errno)
  else if (input.kind === 'connected') {
    if (call.bytes === null && call.request === null) end(k, call, { ok: true, status: 0 })
    else if (call.tls && conn) send(k, conn, 0, hello(call))
    else if (conn) put(k, conn, call)
  } else if (input.kind === 'data') {
    if (call.received) onHealthData(k, call, call.received, input.bytes)
    else if (call.tls && conn) onHandshake(k, conn, call)
  } else if (input.kind === 'eof') end(k, call, { ok: false, error: CALL_ERRORS.closed })
  else if (input.kind === 'reset') end(k, call, { ok: false, error: CALL_ERRORS.reset })
}

function put(k: Kernel, conn: Conn, call: Call): void {
  if (call.bytes !== null) callerSends(k, conn, call.bytes)
  if (call.bytes !== null) send(k, conn, 0, call.bytes)
  else if (call.request !== null) send(k, conn, 0, requestBytes(call, call.request))
}

/** Accepts any certificate, like `curl --insecure`: programs decide whom to trust. */
function hello(call: Call): Uint8Array {
  const sni = isAddress(call.host) ? null : call.host
  return encodeTlsFrame({ type: 'client_hello', sni, alpn: ['http/1.1'], versions: [TLS_1_2, TLS_1_3] })
}

/** Handles the server's answer to the handshake, or its refusal. */
function onHandshake(k: Kernel, conn: Conn, call: Call): void {
  const { tls } = conn
  if (tls.phase === 'failed') end(k, call, { ok: false, error: handshakeError(conn) })
  else if (tls.version !== 0 && call.secured === 'no') {
    send(k, conn, 0, encodeTlsFrame({ type: 'finished', chain: [] }))
    call.secured = tls.version === TLS_1_2 ? 'waits' : 'yes'
    if (call.secured === 'yes') put(k, conn, call)
  } else if (call.secured === 'waits' && tls.over[1]) {
    call.secured = 'yes'
    put(k, conn, call)
  }
}

export function onCallTimeout(k: Kernel, call: Call): void {
  const ms = call.timeoutMs
  const conn = call.conn === null ? undefined : k.state.conns.get(call.conn)
  if (conn?.phase === 'open') end(k, call, { ok: false, error: `${CALL_ERRORS.clientTimeout} ${ms} ms` })
  else fail(k, call, `${CALL_ERRORS.clientTimeout} ${ms} ms ${call.conn === null ? 'resolving' : 'connecting'}`)
}

/** Ends a call that failed before it became an exchange. */
function fail(k: Kernel, call: Call, error: string): void {
  if (call.kind === 'http') emit(k, 'client.failed', call.from, { request: call.request?.id ?? '', error })
  end(k, call, { ok: false, error })
}

/** Ends the call. Its exchange was logged where it was decoded. */
export function end(k: Kernel, call: Call, outcome: CallOutcome): void {
  k.state.calls.delete(call.id)
  unschedule(k, call.timeoutSeq)
  const conn = call.conn === null ? undefined : k.state.conns.get(call.conn)
  if (conn) close(k, conn, 0, outcome.ok ? undefined : outcome.error)
  if (call.token !== undefined) {
    const error = !outcome.ok ? outcome.error : outcome.status >= 400 ? `status ${outcome.status}` : null
    notify(k, {
      what: 'outcome',
      pod: call.from,
      token: call.token,
      error,
      ...(outcome.ok && { response: outcome.response }),
    })
  } else if (call.kind === 'probe') {
    schedule(k, k.state.now, { kind: 'probed', p: call.p, generation: call.generation, outcome })
  }
}

const WITH_BODY = new Set(['POST', 'PUT', 'PATCH'])

function requestBytes(call: Call, request: HttpRequest): Uint8Array {
  const body = new TextEncoder().encode(request.body)
  const given = new Set(request.headers.map(([name]) => name.toLowerCase()))
  const headers = [...request.headers]
  const add = (name: string, value: string): void => {
    if (!given.has(name)) headers.push([name, value])
  }
  add('host', call.authority)
  add('user-agent', 'faultline')
  add('accept', '*/*')
  if ((body.length > 0 || WITH_BODY.has(request.method.toUpperCase())) && !given.has('transfer-encoding'))
    add('content-length', String(body.length))
  add('connection', 'close')
  const lines = headers.map(([name, value]) => `${name}: ${value}`.replace(/[\r\n]+/g, ' '))
  const head = new TextEncoder().encode(
    `${request.method.toUpperCase()} ${encodePath(call.path)} HTTP/1.1\r\n${lines.join('\r\n')}\r\n\r\n`,
  )
  const bytes = new Uint8Array(head.length + body.length)
  bytes.set(head)
  bytes.set(body, head.length)
  return bytes
}

/** Escapes the characters of a typed path that a request line cannot contain, as a browser would. */
const encodePath = (path: string): string => path.replace(/[^\x21-\x7e]/gu, (c) => encodeURIComponent(c))
