import type { FaultSpec } from '../../contract/faults.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import { nextFloat, seedStream, type RngState } from '../../lib/random.ts'
import type { Injected } from '../scenario/schedule.ts'

/** What a fault can affect: links between services, the services themselves, and those that may crash. */
export interface Targets {
  links: { from: string; to: string }[]
  processes: string[]
  crash: string[]
  /** Those that stand for pods, which their kubelet restarts. */
  workloads?: string[]
}

/** The maximum number of faults in a schedule. */
const MAX_FAULTS = 6

class Dice {
  #words: RngState
  constructor(seed: number) {
    this.#words = seedStream(seed, 'swarm')
  }
  float(): number {
    return nextFloat(this.#words)
  }
  chance(share: number): boolean {
    return this.float() < share
  }
  below(n: number): number {
    return Math.floor(this.float() * n)
  }
  pick<T>(list: readonly T[]): T {
    return list[this.below(list.length)] as T
  }
  /**
   * A random number between the two, with each order of magnitude equally likely, because short durations are common.
   */
  log(low: number, high: number): number {
    return low * (high / low) ** this.float()
  }
}

/** Link faults with parameters that are common in practice. Milliseconds, as in the contract. */
const LINK_FAULTS: Record<string, (dice: Dice) => FaultSpec> = {
  latency: (dice) => {
    const latency = Math.round(dice.log(20, 3000))
    return { type: 'latency', latency, ...(dice.chance(0.5) ? { jitter: Math.round(latency * dice.float()) } : {}) }
  },
  loss: (dice) => ({ type: 'loss', percent: dice.pick([5, 20, 50, 100]) }),
  reset_peer: (dice) => ({ type: 'reset_peer', timeout: dice.chance(0.5) ? 0 : Math.round(dice.log(1, 500)) }),
  timeout: () => ({ type: 'timeout', timeout: 0 }),
  down: () => ({ type: 'down' }),
  partition: (dice) => ({ type: 'partition', direction: dice.pick(['both', 'both', 'to', 'from'] as const) }),
  http_abort: (dice) => ({
    type: 'http_abort',
    httpStatus: dice.pick([429, 500, 502, 503]),
    percentage: dice.pick([20, 50, 100]),
  }),
  bandwidth: (dice) => ({ type: 'bandwidth', rate: Math.round(dice.log(1, 1000)) }),
  slicer: (dice) => ({
    type: 'slicer',
    average_size: Math.round(dice.log(8, 512)),
    delay: Math.round(dice.log(10, 5000)),
  }),
  limit_data: (dice) => ({ type: 'limit_data', bytes: Math.round(dice.log(50, 5000)) }),
  slow_close: (dice) => ({ type: 'slow_close', delay: Math.round(dice.log(20, 3000)) }),
  dns: (dice) => ({ type: 'dns', action: dice.pick(['error', 'timeout'] as const) }),
  duplicate: (dice) => ({ type: 'duplicate', percent: dice.pick([20, 50, 100]), delay: Math.round(dice.log(1, 500)) }),
  reorder: (dice) => ({
    type: 'reorder',
    percent: dice.pick([20, 50, 100]),
    gap: dice.pick([1, 2]),
    delay: Math.round(dice.log(50, 1000)),
  }),
  throttle: (dice) => ({ type: 'throttle', limit: dice.pick([0, 1, 2]), queue: dice.pick([0, 5]), httpStatus: 503 }),
  http_delay: (dice) => ({
    type: 'http_delay',
    fixedDelay: Math.round(dice.log(20, 3000)),
    percentage: dice.pick([20, 50, 100]),
  }),
}

/** Faults of a single process, which the scope's `to` names. */
const PROCESS_FAULTS: Record<string, (dice: Dice) => FaultSpec> = {
  hang: () => ({ type: 'hang' }),
  slow: (dice) => ({ type: 'slow', delay: Math.round(dice.log(1, 200)) }),
  clock_skew: (dice) => ({
    type: 'clock_skew',
    offset: Math.round((dice.chance(0.5) ? 1 : -1) * dice.log(100, 3_600_000)),
  }),
  clock_jump: (dice) => ({
    type: 'clock_jump',
    offset: Math.round((dice.chance(0.5) ? 1 : -1) * dice.log(100, 3_600_000)),
  }),
  disk_full: () => ({ type: 'disk_full', free: 0 }),
}

/** Most lab authors think of crashes first, so a crash must not be as rare as each of two dozen other faults. */
const CRASH_WEIGHT = 4

/**
 * The schedule of a seed. Few and short faults are the most likely. Each seed uses only some of the kinds: a failure
 * that one kind hides is found by a schedule without it (Groce et al., Swarm Testing, ISSTA 2012).
 */
export function drawSchedule(seed: number, targets: Targets, length: Ns): Injected[] {
  const dice = new Dice(seed)
  const kinds = kindsFor(targets)
  if (kinds.length === 0) return []
  const allowed = kinds.filter(() => dice.chance(0.5))
  if (allowed.length === 0) allowed.push(dice.pick(kinds))
  let count = 1
  while (count < MAX_FAULTS && dice.chance(0.5)) count++
  const drawn = Array.from({ length: count }, (_, i) =>
    drawOne(dice, dice.pick(allowed), `swarm-${i + 1}`, targets, length),
  )
  return drawn.sort((a, b) => a.at - b.at)
}

/** [F35] Switches the threads of all services throughout a run. Odd seeds switch at every point, the others at random. */
export function threadSwitches(seed: number, length: Ns): Injected {
  const id = 'swarm-threads'
  const spec = { type: 'thread_switches', schedule: seed % 2 === 0 ? Math.abs(seed) : 0 } as const
  return { at: 0, kind: 'fault', id, command: { type: 'arm', id, spec, scope: { duration: length / MS } } }
}

function kindsFor({ links, crash, processes }: Targets): string[] {
  return [
    ...(links.length > 0 ? Object.keys(LINK_FAULTS) : []),
    ...(processes.length > 0 ? Object.keys(PROCESS_FAULTS) : []),
    ...(crash.length > 0 ? Array<string>(CRASH_WEIGHT).fill('crash') : []),
  ]
}

function drawOne(dice: Dice, kind: string, id: string, targets: Targets, length: Ns): Injected {
  const at = Math.floor((dice.float() * length * 0.9) / MS) * MS
  const room = length - at
  if (kind === 'crash') {
    const process = dice.pick(targets.crash)
    const restartAfter = Math.min(room, Math.round(dice.log(100, 3000)) * MS)
    return { at, kind: 'crash', id, process, restartAfter: targets.workloads?.includes(process) ? 0 : restartAfter }
  }
  const duration = Math.min(Math.round(dice.log(50, 4000)), room / MS)
  const inProcess = PROCESS_FAULTS[kind]
  if (inProcess) {
    const to = dice.pick(targets.processes)
    return { at, kind: 'fault', id, command: { type: 'arm', id, spec: inProcess(dice), scope: { to, duration } } }
  }
  const { from, to } = dice.pick(targets.links)
  const spec = LINK_FAULTS[kind]!(dice)
  const toxicity = dice.chance(0.25) ? { toxicity: 0.5 } : {}
  return { at, kind: 'fault', id, command: { type: 'arm', id, spec, scope: { from, to, duration, ...toxicity } } }
}

/** The next shorter version of an injection, or null if it cannot get any shorter. */
export function shortenInjection(injected: Injected): Injected | null {
  if (injected.kind === 'crash') {
    const restartAfter = Math.floor(injected.restartAfter / 2 / MS) * MS
    return restartAfter < 100 * MS ? null : { ...injected, restartAfter }
  }
  const { duration } = injected.command.scope
  if (duration === undefined || duration < 20) return null
  const scope = { ...injected.command.scope, duration: Math.round(duration / 2) }
  return { ...injected, command: { ...injected.command, scope } }
}

/** How long an injection lasts. The search for the shortest schedule compares these times. */
export const getInjectionDuration = (injected: Injected): Ns =>
  injected.kind === 'crash' ? injected.restartAfter : (injected.command.scope.duration ?? (3600 * SECOND) / MS) * MS
