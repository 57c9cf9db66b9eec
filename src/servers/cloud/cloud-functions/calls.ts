import type { Outcome } from '../../../contract/functions.ts'
import { msToNs, nsToMs } from '../../../lib/time.ts'
import { advance, atMessageStart, finish, httpDecoder } from '../../../protocols/http/decoder.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import { encodeUtf8 } from '../../payload.ts'
import type { ServerIo } from '../../server.ts'
import {
  getInstanceConcurrency,
  end,
  markAvailable,
  markInstanceReady,
  markInstanceIdle,
  scale,
  start,
  withRoom,
} from './instances.ts'
import { billedMs, computeQueueTimeoutMs, getPlatformRules } from './rules.ts'
import type { Call, Due, Instance, State } from './state.ts'

/** Hears that a call is over. `untried`: no instance had room for it. */
export type CallEndListener = (call: Call, result: 'done' | 'failed' | 'untried') => void

/** Takes a call: an instance with room begins to work on it, or it waits for one. */
export function acceptCall(io: ServerIo, state: State, call: Call): void {
  state.calls.set(call.id, call)
  state.waiting.add(call.id)
  assign(io, state)
  if (call.instance !== undefined) return
  const {
    starts: { count, totalMs },
    settings,
  } = state
  call.timer = io.at(
    io.now +
      msToNs(computeQueueTimeoutMs(getPlatformRules(settings), settings.cloud, count === 0 ? 0 : totalMs / count)),
    { impatient: call.id } satisfies Due,
  )
  scale(io, state)
}

/** Gives the calls that wait to instances with room, in their order. */
export function assign(io: ServerIo, state: State): void {
  for (const id of state.waiting) {
    const instance = withRoom(state)
    if (!instance) return
    state.waiting.delete(id)
    begin(io, state, state.calls.get(id)!, instance)
  }
}

function begin(io: ServerIo, state: State, call: Call, instance: Instance): void {
  const { name, initMs, timer } = instance
  const { settings } = state
  if (call.timer !== undefined) io.cancel(call.timer)
  if (timer !== undefined) io.cancel(timer)
  delete instance.timer
  delete instance.initMs
  if (instance.working.size === 0 && getPlatformRules(settings).freezes && !settings.modelled)
    io.tellEnvironment(name, 'thaw')
  instance.working.add(call.id)
  Object.assign(call, {
    instance: name,
    since: io.now,
    response: httpDecoder('response', 0),
    timer: io.at(io.now + msToNs(settings.timeoutMs), { late: call.id } satisfies Due),
  })
  io.invocation({ kind: 'function.start', id: call.id, environment: name, ...(initMs === undefined ? {} : { initMs }) })
  if (settings.modelled) {
    call.modelled = io.at(io.now + msToNs(settings.modelled.durationMs), { answered: call.id } satisfies Due)
    return
  }
  call.link = instance.free.shift()!
  state.links.get(call.link)!.call = call.id
  io.send(call.link, call.bytes)
}

/** An instance has opened a connection, on which it waits for a request. */
export function onInstanceConnected(io: ServerIo, state: State, fd: number): void {
  const instance = state.instances.get(io.peer(fd))
  if (!instance) return io.abort(fd)
  state.links.set(fd, { instance: instance.name })
  instance.free.push(fd)
  if (instance.phase === 'starting') markInstanceReady(io, state, instance)
  markAvailable(state, instance)
  assign(io, state)
  if (instance.working.size === 0) markInstanceIdle(io, state, instance)
}

/** Passes on what an instance answers, as it comes. */
export function onInstanceData(
  io: ServerIo,
  state: State,
  fd: number,
  bytes: Uint8Array,
  answered: CallEndListener,
): void {
  const call = state.calls.get(state.links.get(fd)?.call ?? '')
  if (!call) return
  if (call.caller !== null) io.send(call.caller, bytes)
  for (
    let met = advance(call.response, bytes, 0, io.now, call.method);
    met !== null;
    met = advance(call.response, bytes, call.response.offset, io.now, call.method)
  ) {
    if (met === 'off') return onInstanceDisconnected(io, state, fd, answered)
    if (met === 'end') {
      const isOpen = getHeader(call.response.head!, 'connection')?.toLowerCase() !== 'close'
      state.links.set(fd, { instance: call.instance! })
      if (isOpen) state.instances.get(call.instance!)!.free.push(fd)
      return finishCall(io, state, call, call.response.head!.status >= 500 ? 'error' : 'ok', answered)
    }
  }
}

/** An instance has closed a connection. That may be the end of a response; it opens another one. */
export function onInstanceDisconnected(io: ServerIo, state: State, fd: number, answered: CallEndListener): void {
  const link = state.links.get(fd)
  const instance = state.instances.get(link?.instance ?? '')
  state.links.delete(fd)
  if (instance) instance.free = instance.free.filter((one) => one !== fd)
  const call = state.calls.get(link?.call ?? '')
  if (!call) return
  call.closes = true
  if (finish(call.response) === 'end')
    finishCall(io, state, call, call.response.head!.status >= 500 ? 'error' : 'ok', answered)
  else broken(io, state, call, 'exit', answered)
}

function broken(io: ServerIo, state: State, call: Call, outcome: Outcome, answered: CallEndListener): void {
  const rules = getPlatformRules(state.settings)
  refuse(io, call, outcome === 'timeout' ? rules.late : rules.broken)
  finishCall(io, state, call, outcome, answered)
}

/** Answers in place of the function, unless a part of its response is already on its way: then the connection ends. */
function refuse(io: ServerIo, call: Call, { status, body }: { status: number; body: string }): void {
  if (call.caller === null) return
  if (atMessageStart(call.response))
    io.send(
      call.caller,
      encodeUtf8(
        `HTTP/1.1 ${status} ${PHRASES[status]}\r\nContent-Type: text/plain\r\nContent-Length: ${body.length}\r\n\r\n${call.method === 'HEAD' ? '' : body}`,
      ),
    )
  else call.closes = true
}
const PHRASES: Record<number, string> = {
  408: 'Request Timeout',
  429: 'Too Many Requests',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
}

/** A call has ended. What its instance may still do for it is its own affair. */
export function finishCall(io: ServerIo, state: State, call: Call, outcome: Outcome, answered: CallEndListener): void {
  const { id, instance: name, since } = call
  const { settings } = state
  const durationMs = nsToMs(io.now - since)
  // A retry has the same id: what is left of this try must not end the next one.
  for (const timer of [call.timer, call.modelled]) if (timer !== undefined) io.cancel(timer)
  state.calls.delete(id)
  const status = call.response.head?.status
  io.invocation({
    kind: 'function.end',
    id,
    environment: name!,
    outcome,
    durationMs,
    billedMs: billedMs(getPlatformRules(settings), durationMs),
    memoryMb: settings.memoryMb,
    ...(outcome === 'ok'
      ? {}
      : {
          error:
            outcome === 'error'
              ? `status ${status}`
              : outcome === 'timeout'
                ? `no response within ${settings.timeoutMs / 1000} s`
                : 'the instance ended',
        }),
  })
  const instance = state.instances.get(name!)
  instance?.working.delete(id)
  if (instance) markAvailable(state, instance)
  answered(call, outcome === 'ok' && status !== undefined && status < 400 ? 'done' : 'failed')
  assign(io, state)
  if (instance && instance.working.size === 0) markInstanceIdle(io, state, instance)
}

/** The time of a call is up. Most platforms do not stop the function: it only sees its connection end. */
export function onCallDeadline(io: ServerIo, state: State, call: Call, answered: CallEndListener): void {
  const instance = state.instances.get(call.instance!)!
  if (call.link !== undefined) {
    instance.free = instance.free.filter((fd) => fd !== call.link)
    state.links.delete(call.link)
    io.abort(call.link)
  }
  const { endsLate } = getPlatformRules(state.settings)
  if (endsLate) end(io, state, instance)
  broken(io, state, call, 'timeout', answered)
  if (!endsLate) return
  if (instance.isKept) start(io, state, true)
  scale(io, state)
}

/** A call has waited too long for an instance. */
export function onQueueTimeout(io: ServerIo, state: State, call: Call, answered: CallEndListener): void {
  state.waiting.delete(call.id)
  state.calls.delete(call.id)
  io.invocation({ kind: 'function.throttled', id: call.id, reason: 'no instance had room in time' })
  refuse(io, call, getPlatformRules(state.settings).full)
  answered(call, 'untried')
}

/**
 * The process of an instance has ended by itself, and with it what it worked on. Those who waited for its start get an
 * error, too.
 */
export function onInstanceExit(io: ServerIo, state: State, name: string, answered: CallEndListener): void {
  const instance = state.instances.get(name)
  if (!instance) return
  end(io, state, instance, true)
  for (const id of instance.working) broken(io, state, state.calls.get(id)!, 'exit', answered)
  if (instance.phase !== 'ready') {
    for (const id of [...state.waiting].slice(0, getInstanceConcurrency(state))) {
      state.waiting.delete(id)
      broken(io, state, Object.assign(state.calls.get(id)!, { instance: name }), 'exit', answered)
    }
  }
  if (instance.isKept && instance.phase === 'ready') start(io, state, true)
  scale(io, state)
}
