import { PLATFORM_PORT } from '../../../contract/functions.ts'
import { LIMITS } from '../../../contract/limits.ts'
import { msToNs, nsToMs, SECOND } from '../../../lib/time.ts'
import { preparationMs } from '../lambda-platform/cold-start.ts'
import type { ServerIo } from '../../server.ts'
import { getPlatformRules } from './rules.ts'
import type { Due, Instance, State } from './state.ts'

const MAX_CONNECTIONS = 100

export const getInstanceConcurrency = ({ settings }: State): number =>
  settings.perEnvironment ?? getPlatformRules(settings).perInstance

const mostOf = ({ settings }: State): number => settings.reserved ?? getPlatformRules(settings).mostInstances

const hasRoom = (state: State, { phase, working, free }: Instance): boolean =>
  phase === 'ready' &&
  working.size < getInstanceConcurrency(state) &&
  (state.settings.modelled !== undefined || free.length > 0)

/** Notes that an instance can take one more request, if it can. */
export function markAvailable(state: State, instance: Instance): void {
  if (instance.isOpen || !hasRoom(state, instance)) return
  instance.isOpen = true
  state.open.push(instance.name)
}

/** The last used instance with room. One that is full makes way for the others, so that they can rest. */
export function withRoom(state: State): Instance | undefined {
  while (state.open.length > 0) {
    const instance = state.instances.get(state.open.at(-1)!)
    if (instance && hasRoom(state, instance)) return instance
    if (instance) instance.isOpen = false
    state.open.pop()
  }
  return undefined
}

/** Starts instances for those who wait, as fast as the platform does. */
export function scale(io: ServerIo, state: State): void {
  const rules = getPlatformRules(state.settings)
  let missing = Math.ceil(state.waiting.size / getInstanceConcurrency(state)) - state.coming
  while (missing-- > 0) {
    if (state.instances.size >= mostOf(state) || isCapped(io, state)) return
    const next = state.lastStart === null ? io.now : state.lastStart + msToNs(rules.startEvery)
    if (next > io.now) {
      io.at(next, { scale: true } satisfies Due)
      return
    }
    start(io, state, false)
  }
}

function isCapped(io: ServerIo, state: State): boolean {
  if (state.settings.modelled || state.instances.size < LIMITS.environments) return false
  cap(
    io,
    state,
    `${state.name} would have more than ${LIMITS.environments} instances, which is all that a lab can run. Requests wait for one of these.`,
  )
  return true
}

/** Says once why there are no more instances. */
function cap(io: ServerIo, state: State, why: string): void {
  if (!state.isCapped) io.problem('function_instances', why)
  state.isCapped = true
}

/**
 * The lab cannot start an instance, because all functions together have as many as it runs. Another one is tried a
 * second later if requests still wait.
 */
export function onStartRefused(io: ServerIo, state: State, name: string): void {
  end(io, state, state.instances.get(name)!, true)
  cap(
    io,
    state,
    `${state.name} gets no further instance: all functions together have ${LIMITS.allEnvironments}, which is all that a lab can run. Requests wait.`,
  )
  io.at(io.now + SECOND, { scale: true } satisfies Due)
}

export function start(io: ServerIo, state: State, isKept: boolean): void {
  const number = state.numbers.free.pop() ?? ++state.numbers.highest
  const name = `${state.name}-${number}`
  state.instances.set(name, {
    name,
    number,
    phase: 'preparing',
    since: io.now,
    free: [],
    working: new Set(),
    isKept,
    isOpen: false,
  })
  state.coming++
  state.lastStart = io.now
  io.invocation({ kind: 'function.environment', environment: name, state: 'starting' })
  const { modelled } = state.settings
  if (modelled) io.at(io.now + msToNs(modelled.initMs), { modelled: name } satisfies Due)
  else io.at(io.now + msToNs(preparationMs(state.settings)), { prepared: name } satisfies Due)
}

/** Runs the function's own command. Its server asks this platform for requests instead of listening. */
export function runProgram(io: ServerIo, state: State, name: string): void {
  const instance = state.instances.get(name)
  if (!instance) return
  instance.phase = 'starting'
  const env = {
    FAULTLINE_PLATFORM: `127.0.0.1:${PLATFORM_PORT}`,
    FAULTLINE_REQUESTS: String(Math.min(getInstanceConcurrency(state), MAX_CONNECTIONS)),
    ...(state.settings.cloud === 'google' ? { K_SERVICE: state.name } : { WEBSITE_INSTANCE_ID: name }),
    ...(state.settings.plan === 'consumption' ? { WEBSITE_SKU: 'Dynamic' } : {}),
  }
  io.startEnvironment(name, { env })
}

export function markInstanceReady(io: ServerIo, state: State, instance: Instance): void {
  const initMs = nsToMs(io.now - instance.since)
  Object.assign(instance, { phase: 'ready', initMs, since: io.now })
  state.coming--
  state.starts.count++
  state.starts.totalMs += initMs
  if (state.waiting.size > 0) return
  io.invocation({ kind: 'function.environment', environment: instance.name, state: 'ready', initMs })
  delete instance.initMs
}

/**
 * Nothing is left to do for an instance. It waits for a while, and then it is ended. One that has lost its connections
 * first opens others.
 */
export function markInstanceIdle(io: ServerIo, state: State, instance: Instance): void {
  const { idle, freezes } = getPlatformRules(state.settings)
  if (freezes && instance.free.length > 0) io.tellEnvironment(instance.name, 'freeze')
  if (!instance.isKept) instance.timer ??= io.at(io.now + msToNs(idle), { idle: instance.name } satisfies Due)
}

/** `isGone`: its process has ended already. */
export function end(io: ServerIo, state: State, { name, number, phase, timer }: Instance, isGone = false): void {
  if (timer !== undefined) io.cancel(timer)
  state.instances.delete(name)
  state.numbers.free.push(number)
  state.open = state.open.filter((one) => one !== name)
  if (phase !== 'ready') state.coming--
  for (const [fd, link] of state.links) if (link.instance === name) state.links.delete(fd)
  if (!isGone && !state.settings.modelled) io.tellEnvironment(name, 'end')
  io.invocation({ kind: 'function.environment', environment: name, state: 'gone' })
}
