import { PLATFORM_PORT, SOURCE_HEADER } from '../../../contract/functions.ts'
import { FULL_LAB, type ProcessSpec } from '../../../contract/process.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import {
  callAnswered,
  callClosed,
  callConnected,
  callTimedOut,
  type CallTimeout,
  type CompletedCall,
} from '../../http/call.ts'
import { openRequests, respondLater, serve, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { randomUuid } from '../../uuid.ts'
import { takeToken } from './token-bucket.ts'
import { changeConcurrency } from './concurrency.ts'
import { onDeliveryResult } from './destinations.ts'
import { selectEnvironments } from './select-environments.ts'
import {
  eventDue,
  eventEnded,
  eventThrottled,
  queueEvent,
  readNext,
  restoreEvents,
  storedEvents,
  type EventDue,
} from './events.ts'
import { emptyFleet, FULL, type Throttled } from './fleet.ts'
import { onModelledTimer, type ModelledDue } from './modelled-environments.ts'
import { acceptedResponse, invokeResponse, MAX_BODY_BYTES, readInvoke, throttledResponse } from './requests.ts'
import { onRuntimeData, onRuntimeConnected, newRuntimes } from './runtime-api.ts'
import { toExitUpdate } from './runtime.ts'
import type { Delivery, Disk, Invocation, State } from './state.ts'
import { logThrottled } from './log-throttled.ts'
import { buildUrlResponse, isFunctionUrlRequest, getOriginHeader, readUrl } from './function-url.ts'
import {
  assign,
  onEnvironmentUpdate,
  startProvisioned,
  onStartRefused,
  onPhaseTimeout,
  type FinishedInvocation,
  type PhaseDue,
} from './assign-requests.ts'

const PORT = 8080
/**
 * Of requests whose callers wait: ten for each unit of the account's concurrency. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-concurrency.html
 */
const RATE = { most: 10_000, perSecond: 10_000 }

/** AWS Lambda around one function. It takes requests as Lambda's API and AWS's own emulator do. */
export const lambda: SimulatedServer<State> = {
  start(io, spec, disk) {
    const state = firstState(io, spec)
    io.listen(PORT)
    if (!state.settings.modelled) io.listen(PLATFORM_PORT, 'own')
    const { provisioned = 0 } = state.settings
    for (let i = 0; i < Math.min(provisioned, state.limits.reserved ?? Infinity, state.limits.lab); i++)
      startProvisioned(io, state)
    restoreEvents(io, state, (disk as Disk | null | undefined) ?? [])
    return state
  },
  opened: (_io, state, fd, port) =>
    port === PLATFORM_PORT ? onRuntimeConnected(state, fd) : openRequests(state.requests, fd, MAX_BODY_BYTES),
  data(io, state, fd, bytes) {
    if (serve(io, state.requests, fd, bytes, answer(io, state, fd))) return
    if (state.api.has(fd))
      for (const news of onRuntimeData(io, state, fd, bytes)) finished(io, state, onEnvironmentUpdate(io, state, news))
    else sent(io, state, callAnswered(io, state.calls, fd, bytes))
  },
  closed(io, state, fd) {
    if (!state.requests.delete(fd) && !state.api.delete(fd)) sent(io, state, callClosed(io, state.calls, fd))
  },
  connected: (io, state, fd, ok) => sent(io, state, callConnected(io, state.calls, fd, ok)),
  timer(io, state, what) {
    const due = what as PhaseDue | ModelledDue | EventDue | CallTimeout
    if ('phase' in due) finished(io, state, onPhaseTimeout(io, state, due))
    else if ('modelled' in due) finished(io, state, onEnvironmentUpdate(io, state, onModelledTimer(state, due)))
    else if ('event' in due) eventDue(io, state, due)
    else sent(io, state, callTimedOut(io, state.calls, due))
  },
  environmentGone: (io, state, gone) =>
    gone.cause === FULL_LAB
      ? noRoom(io, state, gone.name)
      : finished(io, state, onEnvironmentUpdate(io, state, toExitUpdate(state, gone))),
  disk: storedEvents,
}

function firstState(io: ServerIo, { name, env, function: settings }: ProcessSpec): State {
  if (!settings) throw new ServerExit('the service has no settings of a function')
  const own = env['AWS_LAMBDA_FUNCTION_NAME'] || name
  const limits = {
    unreserved: settings.unreserved ?? 1000,
    lab: selectEnvironments({ settings }).most,
    ...(settings.reserved === undefined ? {} : { reserved: settings.reserved }),
  }
  return {
    name,
    settings,
    limits,
    timers: new Map(),
    ...newRuntimes(),
    names: [...new Set([own, name, 'function'])],
    arn: `arn:aws:lambda:${env['AWS_REGION'] || 'us-east-1'}:${env['AWS_ACCOUNT_ID'] || '012345678912'}:function:${own}`,
    aws: (env['AWS_ENDPOINT_URL'] || 'http://aws:4566').replace(/\/+$/, ''),
    fleet: emptyFleet(io.now),
    isCapped: false,
    rate: { left: RATE.most, at: io.now },
    environments: new Map(),
    events: { unread: new Map(), taken: new Map(), isBlocked: false },
    requests: new Map(),
    calls: new Map(),
  }
}

const answer =
  (io: ServerIo, state: State, fd: number) =>
  (request: ServedRequest): ServedResponse | 'later' => {
    const changed = changeConcurrency(state, request)
    if (changed) return changed
    const id = randomUuid(io)
    const { url } = state.settings
    const wanted = isFunctionUrlRequest(request)
      ? readUrl(io, state.names[0]!, id, request, url?.cors)
      : readInvoke(request, state.names, state.arn)
    if ('status' in wanted) return wanted
    const { type, ...given } = wanted
    if (type === 'DryRun') return acceptedResponse(id, type)
    const source = getHeader(request, SOURCE_HEADER.toLowerCase())
    const how = type === 'Event' ? 'event' : source === undefined ? 'request' : 'source'
    io.invocation({ kind: 'function.request', id, how, from: source ?? io.peer(fd) })
    if (type === 'Event') {
      queueEvent(io, state, { id, how, ...given, fd: null })
      return acceptedResponse(id, type)
    }
    const refused = refuse(io, state, {
      id,
      how,
      ...given,
      fd,
      ...(isFunctionUrlRequest(request) ? { url: { origin: getOriginHeader(request) } } : {}),
    })
    if (!refused) return 'later'
    logThrottled(io, state, id, refused)
    return throttledResponse(id, refused)
  }

const TOO_MANY: Throttled = {
  code: 'FunctionInvocationRateLimitExceeded',
  why: `the account takes at most ${RATE.perSecond} requests a second`,
}

const refuse = (io: ServerIo, state: State, invocation: Invocation): Throttled | null =>
  takeToken(state.rate, RATE, io.now) ? assign(io, state, invocation) : TOO_MANY

/** Tells the caller or the queue what came of a request. Its environment is free for another one. */
function finished(io: ServerIo, state: State, done: FinishedInvocation | null): void {
  if (!done) return
  const { invocation, result } = done
  const { id, version, fd, url } = invocation
  if (fd === null) eventEnded(io, state, invocation, result)
  else
    respondLater(
      io,
      state.requests,
      fd,
      url ? buildUrlResponse(result, url.origin, state.settings.url?.cors) : invokeResponse(id, version, result),
      answer(io, state, fd),
    )
  readNext(io, state)
}

/** The lab cannot start the environment that a request needs. */
function noRoom(io: ServerIo, state: State, environment: string): void {
  const invocation = onStartRefused(io, state, environment)
  if (!invocation) return
  const { id, fd } = invocation
  if (fd === null) return eventThrottled(io, state, invocation, FULL)
  logThrottled(io, state, id, FULL)
  respondLater(io, state.requests, fd, throttledResponse(id, FULL), answer(io, state, fd))
}

function sent(io: ServerIo, state: State, ended: CompletedCall<Delivery> | null): void {
  if (ended) onDeliveryResult(io, state, ended)
}
