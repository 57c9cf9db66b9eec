import type { Outcome } from '../../../contract/functions.ts'
import { msToNs, nsToMs, SECOND, type Ns } from '../../../lib/time.ts'
import { explainOnce } from '../../explain-once.ts'
import type { ServerIo } from '../../server.ts'
import { preparationMs } from './cold-start.ts'
import { selectEnvironments } from './select-environments.ts'
import type { EnvironmentUpdate } from './environments.ts'
import { exitError, oversizedError, timeoutError } from './errors.ts'
import { add, findPlace, FULL, release, remove, type Throttled } from './fleet.ts'
import { endLines, startLine } from './report-lines.ts'
import type { Environment, Invocation, Result, State } from './state.ts'
import { withTrace } from './trace-header.ts'

/** What the server's `timer` is given when a phase of an environment has lasted too long. */
export interface PhaseDue {
  phase: string
}
export interface FinishedInvocation {
  invocation: Invocation
  result: Result
}

/**
 * A start may take 10 s, and is then tried again within the time of the request. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
const MAX_INIT_TIME = 10 * SECOND
/**
 * AWS does not say how long an environment is kept. Measured in 2019:
 * https://mikhail.io/2019/08/aws-lambda-cold-starts-after-10-minutes/
 */
const MAX_IDLE_TIME = 600 * SECOND

/** Gives a request to an environment that waits, or starts one for it. Returns why, if neither is possible. */
export function assign(io: ServerIo, state: State, invocation: Invocation): Throttled | null {
  const place = findPlace(state.fleet, state.limits, io.now)
  if ('code' in place) return place
  if ('warm' in place) begin(io, state, state.environments.get(nameOf(state, place.warm))!, invocation)
  else create(io, state, place.cold, invocation)
  return null
}

const nameOf = ({ name }: State, number: number): string => `${name}-${number}`

/** Starts an environment of the provisioned concurrency, which is there whether requests come or not. */
export const startProvisioned = (io: ServerIo, state: State): void => create(io, state, add(state.fleet))

function create(io: ServerIo, state: State, number: number, invocation?: Invocation): void {
  const name = nameOf(state, number)
  const environment: Environment = {
    name,
    number,
    phase: 'preparing',
    since: io.now,
    isProvisioned: invocation === undefined,
    ...(invocation ? { invocation } : {}),
  }
  state.environments.set(name, environment)
  io.invocation({ kind: 'function.environment', environment: name, state: 'starting' })
  if (state.settings.modelled) start(io, state, environment)
  else enter(io, environment, 'preparing', io.now + msToNs(preparationMs(state.settings)))
}

function start(io: ServerIo, state: State, environment: Environment): void {
  enter(io, environment, 'starting', environment.isProvisioned ? null : environment.since + MAX_INIT_TIME)
  selectEnvironments(state).start(io, state, environment.name, environment.isProvisioned)
}

/** Begins a phase, which lasts until `end` at most. */
function enter(io: ServerIo, environment: Environment, phase: Environment['phase'], end: Ns | null): void {
  if (environment.timer !== undefined) io.cancel(environment.timer)
  delete environment.timer
  environment.phase = phase
  if (end !== null) environment.timer = io.at(end, { phase: environment.name } satisfies PhaseDue)
}

function begin(
  io: ServerIo,
  state: State,
  environment: Environment,
  invocation: Invocation,
  phase: 'busy' | 'late' = 'busy',
): void {
  const { name, initMs } = environment
  Object.assign(environment, { invocation, since: io.now })
  enter(io, environment, phase, io.now + msToNs(state.settings.timeoutMs))
  io.invocation({
    kind: 'function.start',
    id: invocation.id,
    environment: name,
    ...(initMs === undefined ? {} : { initMs }),
  })
  if (!state.settings.modelled) io.logOf(name, startLine(invocation))
  if (phase === 'busy') hand(io, state, environment, invocation)
}

function hand(io: ServerIo, state: State, { name, since }: Environment, { id, body, headers }: Invocation): void {
  selectEnvironments(state).invoke(io, state, name, {
    id,
    body,
    headers: withTrace(io, state, id, headers),
    deadline: since + msToNs(state.settings.timeoutMs),
  })
}

/** A phase has lasted too long. */
export function onPhaseTimeout(io: ServerIo, state: State, { phase: name }: PhaseDue): FinishedInvocation | null {
  const environment = state.environments.get(name)!
  delete environment.timer
  const { phase, invocation } = environment
  if (phase === 'preparing') start(io, state, environment)
  else if (phase === 'starting') startAgain(io, state, environment)
  else if (phase === 'idle') endEnvironment(io, state, environment)
  else return finish(io, state, environment, 'timeout', timeoutError(invocation!.id, state.settings.timeoutMs))
  return null
}

/** The start took too long. It begins again, and now counts as part of the request. */
function startAgain(io: ServerIo, state: State, environment: Environment): void {
  selectEnvironments(state).end(io, state, environment.name)
  environment.initMs = nsToMs(io.now - environment.since)
  begin(io, state, environment, environment.invocation!, 'late')
  selectEnvironments(state).start(io, state, environment.name, environment.isProvisioned)
}

/** Takes note of what has become of an environment. Returns the result of its request, if that has one now. */
export function onEnvironmentUpdate(io: ServerIo, state: State, news: EnvironmentUpdate): FinishedInvocation | null {
  const environment = state.environments.get(news.environment)
  if (!environment || environment.phase === 'idle') {
    // A process can also end while it waits.
    if (environment && news.kind === 'gone') {
      endEnvironment(io, state, environment)
      if (environment.isProvisioned) startProvisioned(io, state)
    }
    return null
  }
  if (news.kind === 'ready') {
    ready(io, state, environment)
    return null
  }
  const hasStarted = environment.phase === 'busy'
  if (!hasStarted && environment.phase !== 'late') {
    environment.initMs = nsToMs(io.now - environment.since)
    if (environment.invocation) begin(io, state, environment, environment.invocation, 'late')
  }
  const { id } = environment.invocation ?? { id: '' }
  if (news.kind === 'gone') return finish(io, state, environment, news.outcome, exitError(id, news.detail))
  if (news.kind === 'failed')
    return finish(
      io,
      state,
      environment,
      'error',
      { body: news.body, error: news.type, why: `${news.type}: ${news.message}` },
      { hasStarted, usedMb: news.usedMb },
    )
  const tooLarge = environment.invocation?.fd === null ? null : oversizedError(news.body)
  return finish(io, state, environment, tooLarge ? 'error' : 'ok', tooLarge ?? { body: news.body }, {
    hasStarted,
    usedMb: news.usedMb,
  })
}

/** An environment could not start, because the lab runs no more of them. Returns the request that it was for. */
export function onStartRefused(io: ServerIo, state: State, name: string): Invocation | undefined {
  const environment = state.environments.get(name)!
  endEnvironment(io, state, environment)
  if (environment.isProvisioned)
    io.problem('function_environments', `${name} of the provisioned concurrency cannot start: ${FULL.why}.`)
  return environment.invocation
}

function ready(io: ServerIo, state: State, environment: Environment): void {
  const { name, phase, invocation, since } = environment
  if (phase === 'late') {
    environment.phase = 'busy'
    hand(io, state, environment, invocation!)
    return
  }
  const initMs = nsToMs(io.now - since)
  if (invocation) begin(io, state, Object.assign(environment, { initMs }), invocation)
  else {
    io.invocation({ kind: 'function.environment', environment: name, state: 'ready', initMs })
    rest(io, state, environment)
  }
}

function rest(io: ServerIo, { fleet }: State, environment: Environment): void {
  environment.since = io.now
  enter(io, environment, 'idle', environment.isProvisioned ? null : io.now + MAX_IDLE_TIME)
  release(fleet, environment.number, environment.isProvisioned)
}

/** A request has ended. Its environment waits for the next one only if its program still runs. */
function finish(
  io: ServerIo,
  state: State,
  environment: Environment,
  outcome: Outcome,
  { why, ...result }: Result & { why?: string },
  { hasStarted = false, usedMb }: { hasStarted?: boolean; usedMb?: number | undefined } = {},
): FinishedInvocation | null {
  const { name, invocation, since, initMs = 0, isProvisioned } = environment
  const durationMs = nsToMs(io.now - since)
  delete environment.invocation
  delete environment.initMs
  if (invocation) {
    // AWS bills the start as well: https://aws.amazon.com/blogs/compute/aws-lambda-standardizes-billing-for-init-phase/
    const end = {
      id: invocation.id,
      environment: name,
      outcome,
      durationMs,
      billedMs: Math.ceil(durationMs + initMs),
      memoryMb: state.settings.memoryMb,
      ...(usedMb === undefined ? {} : { usedMb }),
      ...(why === undefined ? {} : { error: why }),
    }
    io.invocation({ kind: 'function.end', ...end })
    if (!state.settings.modelled) io.logOf(name, endLines(end, initMs, io.wall))
    if (invocation.wantsLog) {
      result.log = `${startLine(invocation)}\n${endLines(end, initMs, io.wall)}\n`
      explainOnce(
        io,
        state,
        'function_log',
        `In a lab, LogResult has only the lines START, END and REPORT. What the handler prints is in the log of its environment.`,
      )
    }
  } else io.log(`the environment ${name} of the provisioned concurrency could not start: ${why}`)
  if (hasStarted) rest(io, state, environment)
  else {
    endEnvironment(io, state, environment)
    if (isProvisioned && invocation) startProvisioned(io, state)
  }
  return invocation ? { invocation, result } : null
}

function endEnvironment(io: ServerIo, state: State, environment: Environment): void {
  if (environment.timer !== undefined) io.cancel(environment.timer)
  selectEnvironments(state).end(io, state, environment.name)
  state.environments.delete(environment.name)
  remove(state.fleet, environment.number)
  io.invocation({ kind: 'function.environment', environment: environment.name, state: 'gone' })
}
