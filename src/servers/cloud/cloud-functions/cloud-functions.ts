import { concatOrReuse, toHex } from '../../../lib/bytes.ts'
import { PLATFORM_PORT } from '../../../contract/functions.ts'
import { FULL_LAB } from '../../../contract/process.ts'
import { httpDecoder } from '../../../protocols/http/decoder.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import { openRequests, serve, serveHeld, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { encodeUtf8 } from '../../payload.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import {
  onInstanceData,
  assign,
  onInstanceExit,
  onQueueTimeout,
  onCallDeadline,
  onInstanceConnected,
  finishCall,
  acceptCall,
  onInstanceDisconnected,
  type CallEndListener,
} from './calls.ts'
import { onEventResult, takeEvent, tryEvent } from './events.ts'
import {
  end,
  markAvailable,
  markInstanceReady,
  onStartRefused,
  markInstanceIdle,
  runProgram,
  scale,
  start,
} from './instances.ts'
import { getPlatformRules } from './rules.ts'
import type { Due, State } from './state.ts'

/** Google's limit for a request over HTTP/1. Source: https://cloud.google.com/functions/quotas */
const MAX_BODY_BYTES = 32 * 1024 * 1024

/**
 * Google's and Azure's platforms for functions: they start instances of a function's program as requests come, and pass
 * the requests on over HTTP.
 */
export const cloudFunctions: SimulatedServer<State> = {
  start(io, { name, env, function: settings }) {
    if (!settings) throw new ServerExit('the service has no settings of a function')
    io.listen(Number(env['PORT'] ?? getPlatformRules(settings).port))
    if (!settings.modelled) io.listen(PLATFORM_PORT, 'own')
    const state: State = {
      name,
      settings,
      requests: new Map(),
      instances: new Map(),
      open: [],
      coming: 0,
      numbers: { free: [], highest: 0 },
      calls: new Map(),
      waiting: new Set(),
      links: new Map(),
      events: new Map(),
      starts: { count: 0, totalMs: 0 },
      lastStart: null,
      isCapped: false,
    }
    for (let i = 0; i < Math.max(settings.provisioned ?? 0, settings.listens ? 1 : 0); i++) start(io, state, true)
    return state
  },
  opened(io, state, fd, port) {
    if (port === PLATFORM_PORT) onInstanceConnected(io, state, fd)
    else openRequests(state.requests, fd, MAX_BODY_BYTES)
  },
  data(io, state, fd, bytes) {
    if (state.links.has(fd)) onInstanceData(io, state, fd, bytes, answeredIn(io, state))
    else serve(io, state.requests, fd, bytes, received(io, state, fd))
  },
  closed(io, state, fd) {
    if (state.links.has(fd)) onInstanceDisconnected(io, state, fd, answeredIn(io, state))
    state.requests.delete(fd)
  },
  environmentGone: (io, state, { name, cause }) =>
    cause === FULL_LAB ? onStartRefused(io, state, name) : onInstanceExit(io, state, name, answeredIn(io, state)),
  timer: (io, state, what) => due(io, state, what as Due),
  disk: () => null,
}

function due(io: ServerIo, state: State, what: Due): void {
  const answered = answeredIn(io, state)
  if ('prepared' in what) runProgram(io, state, what.prepared)
  else if ('modelled' in what) {
    const instance = state.instances.get(what.modelled)!
    markInstanceReady(io, state, instance)
    markAvailable(state, instance)
    assign(io, state)
    if (instance.working.size === 0) markInstanceIdle(io, state, instance)
  } else if ('idle' in what) end(io, state, state.instances.get(what.idle)!)
  else if ('scale' in what) scale(io, state)
  else if ('retry' in what) tryEvent(io, state, what.retry)
  else if ('impatient' in what) onQueueTimeout(io, state, state.calls.get(what.impatient)!, answered)
  else if ('late' in what) onCallDeadline(io, state, state.calls.get(what.late)!, answered)
  else {
    const call = state.calls.get(what.answered)
    if (!call) return
    delete call.modelled
    const fails = io.dice() * 100 < (state.settings.modelled?.errorPercent ?? 0)
    const [status, text] = fails ? ([500, 'Internal Server Error'] as const) : ([200, 'OK'] as const)
    if (call.caller !== null)
      io.send(
        call.caller,
        encodeUtf8(
          `HTTP/1.1 ${status} ${text}\r\nContent-Type: text/plain\r\nContent-Length: ${text.length}\r\n\r\n${call.method === 'HEAD' ? '' : text}`,
        ),
      )
    call.response.head = { method: '', path: '', status, headers: [] }
    finishCall(io, state, call, fails ? 'error' : 'ok', answered)
  }
}

/** A caller has its response. Its next request, if it has sent one already, is served now. */
const answeredIn =
  (io: ServerIo, state: State): CallEndListener =>
  ({ id, caller, closes }, result) => {
    if (caller === null) onEventResult(io, state, id, result)
    else serveHeld(io, state.requests, caller, closes, received(io, state, caller))
  }

const received =
  (io: ServerIo, state: State, fd: number) =>
  (request: ServedRequest): ServedResponse | 'later' => {
    if (request.size > MAX_BODY_BYTES) return { status: 413, type: 'text/plain', body: 'Request Entity Too Large' }
    const id = toHex(io.random(16))
    const from = io.peer(fd)
    const isEvent =
      state.settings.cloud === 'google' &&
      (getHeader(request, 'ce-type') !== undefined ||
        /^application\/cloudevents/.test(getHeader(request, 'content-type') ?? ''))
    io.invocation({ kind: 'function.request', id, how: isEvent ? 'event' : 'request', from })
    const { method } = request
    const bytes = passedOn(request, id)
    if (isEvent) {
      takeEvent(io, state, id, { method, bytes, from })
      return { status: 202, type: 'text/plain', body: '' }
    }
    const closes = getHeader(request, 'connection')?.toLowerCase() === 'close'
    acceptCall(io, state, {
      id,
      how: 'request',
      caller: fd,
      closes,
      method,
      bytes,
      since: io.now,
      response: httpDecoder('response', 0),
    })
    return 'later'
  }

/** The request as an instance gets it: whole, and over a connection that stays open. */
function passedOn({ method, path, search, headers, body }: ServedRequest, id: string): Uint8Array {
  const kept = headers.filter(
    ([name]) => !/^(connection|keep-alive|transfer-encoding|content-length|expect|upgrade)$/i.test(name),
  )
  const all: [string, string][] = [
    ...kept,
    ['Function-Execution-Id', id.slice(0, 12)],
    ...(body.length > 0 || /^(POST|PUT|PATCH)$/.test(method)
      ? [['Content-Length', String(body.length)] as [string, string]]
      : []),
  ]
  return concatOrReuse([
    encodeUtf8(
      `${method} ${path}${search === '' ? '' : `?${search}`} HTTP/1.1\r\n${all.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`,
    ),
    body,
  ])
}
