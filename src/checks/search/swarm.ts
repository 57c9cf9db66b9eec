import type { LabEvent } from '../../contract/events.ts'
import type { Lab } from '../../contract/lab.ts'
import type { Reach } from '../../contract/workload.ts'
import type { Checkpoint, World } from '../../kernel/index.ts'
import { getViolationSignature, type Violation } from '../scenario/violation.ts'
import { drawSchedule, getInjectionDuration, shortenInjection, threadSwitches, type Targets } from './random-faults.ts'
import { play, type ScenarioResult } from '../scenario/play-scenario.ts'
import { toRealisticCommands } from './real-faults.ts'
import type { Injected, Schedule } from '../scenario/schedule.ts'
import type { PlannedRequest, Scenario } from '../scenario/scenario.ts'
import { sendSetUp, listSetUpRequests } from '../scenario/set-up-requests.ts'
import { removeParts, shrinkEach } from './shrink.ts'
import { findViolations, recordBaseline, findUnhandledErrors, type Baseline } from '../scenario/baseline.ts'
import {
  createEndpointNamer,
  NOTHING_SUCCEEDS,
  nothingSucceeded,
  computeReach,
  type CauseFinder,
} from '../scenario/reach.ts'
import { warmUp } from '../scenario/warm-up.ts'
import { setUp } from '../scenario/workload.ts'

/** How many seeds in a row share one boot of the lab. The world's own seed is the first of them. */
export const SEEDS_PER_BOOT = 20
export const toWorldSeed = (seed: number): number => Math.floor(seed / SEEDS_PER_BOOT) * SEEDS_PER_BOOT

/** The maximum number of runs in search of a failing seed's shortest schedule. */
const MAX_REPLAYS = 60

export interface SwarmDeps {
  lab: Lab
  scenario: Scenario
  causeIn?: CauseFinder
  /** Returns a started lab, or the reason why it did not start. The world is new, and nothing else uses it. */
  boot(seed: number): Promise<{ world: World; problem: string | null }>
}

export interface SeedRun {
  seed: number
  hash: string
  broken: Violation[]
  injected: Injected[]
}

interface Booted {
  seed: number
  world: World
  problem: string | null
  ready: Checkpoint | null
  /** The run without faults. */
  baselineRun: ScenarioResult | null
  baseline: Baseline | null
  baselineViolations: Violation[]
  reach: Reach[]
  targets: Targets
}

/**
 * Runs seeds on a lab. Each one restores the world to the moment when it was ready, and then applies a random schedule
 * of faults.
 */
export class Swarm {
  readonly #deps: SwarmDeps
  #booted: Booted | null = null

  constructor(deps: SwarmDeps) {
    this.#deps = deps
  }

  /** `anew`: boots the lab for this run alone, without a checkpoint. */
  async run(seed: number, anew = false): Promise<SeedRun> {
    const booted = await this.#prepare(seed)
    if (booted.problem !== null) return notStarted(seed, booted)
    const { length, races } = this.#deps.scenario
    const injected = [...(races ? [threadSwitches(seed, length)] : []), ...drawSchedule(seed, booted.targets, length)]
    if (anew) await this.#bootAnew(booted)
    return this.#play(booted, seed, injected, anew)
  }

  /** Runs a seed's lab with other faults than those that it draws. */
  async runWith(seed: number, injected: Injected[]): Promise<SeedRun> {
    return this.#play(await this.#prepare(seed), seed, injected, false)
  }

  /** Returns the shortest schedule found with which this seed still fails in the same way. */
  async shrink(run: Omit<SeedRun, 'hash'>): Promise<Injected[]> {
    const [first] = run.broken
    const booted = await this.#prepare(run.seed)
    if (!first || booted.problem !== null) return run.injected
    const fails = async (injected: Injected[]): Promise<boolean> =>
      (await this.#play(booted, run.seed, injected, false)).broken.some(
        (violation) => getViolationSignature(violation) === getViolationSignature(first),
      )
    const budget = { left: MAX_REPLAYS }
    const few = await removeParts(run.injected, fails, budget)
    const short = await shrinkEach(few, shortenInjection, fails, budget)
    return short.toSorted((a, b) => a.at - b.at || getInjectionDuration(a) - getInjectionDuration(b))
  }

  /** The run of this seed's lab without any fault, and what is wrong with it. `baseline` is null if it does not start. */
  async withoutFaults(seed: number): Promise<{ baseline: ScenarioResult | null; broken: Violation[]; reach: Reach[] }> {
    const booted = await this.#prepare(seed)
    const broken = booted.problem === null ? booted.baselineViolations : notStarted(seed, booted).broken
    return { baseline: booted.baselineRun, broken, reach: booted.reach }
  }

  /** Runs a seed's lab with these faults and requests, and returns what is wrong with this very run. */
  async attempt(seed: number, injected: Injected[], requests: PlannedRequest[]): Promise<Violation[]> {
    const booted = await this.#prepare(seed)
    if (booted.problem !== null) return notStarted(seed, booted).broken
    await this.#putBack(booted)
    const { scenario } = this.#deps
    const played = await play(booted.world, scenario, toRealisticCommands(injected, scenario.length), requests)
    const broken = this.#judge(booted, played)
    // That a few requests all fail is a violation only if the scenario's other requests fail too.
    const isHopeless = booted.baselineViolations.some((one) => getViolationSignature(one) === NOTHING_SUCCEEDS)
    return isHopeless && broken.length === 0 ? nothingSucceeded(played, booted.world, this.#deps.causeIn) : broken
  }

  /** The world of a seed, put back to the moment at which its lab was ready. The lab must have started. */
  async atStart(seed: number): Promise<World> {
    const booted = await this.#prepare(seed)
    await this.#putBack(booted)
    return booted.world
  }

  /** The whole log of a seed with these faults, and the schedule with which `faultline run --schedule` replays it. */
  async replay(
    seed: number,
    injected: Injected[],
    requests = this.#deps.scenario.requests,
  ): Promise<{ schedule: Schedule; events: LabEvent[]; broken: Violation[] }> {
    const broken = await this.attempt(seed, injected, requests)
    return { ...this.last()!, broken }
  }

  /** The log of the last run, and the schedule that replays it. */
  last(): { schedule: Schedule; events: LabEvent[] } | null {
    return this.#booted && { schedule: scheduleOf(this.#booted), events: [...this.#booted.world.log.events] }
  }

  dispose(): void {
    this.#booted?.world.dispose()
    this.#booted = null
  }

  async #play(booted: Booted, seed: number, injected: Injected[], anew: boolean): Promise<SeedRun> {
    const { scenario } = this.#deps
    if (!anew) await this.#putBack(booted)
    const { world, baselineViolations } = booted
    const played = await play(world, scenario, toRealisticCommands(injected, scenario.length))
    // Violations that also occur without faults are not caused by any fault.
    const known = new Set(baselineViolations.map(getViolationSignature))
    const broken = [
      ...baselineViolations,
      ...this.#judge(booted, played).filter((violation) => !known.has(getViolationSignature(violation))),
    ]
    return { seed, hash: world.log.hash(), broken, injected }
  }

  #judge({ world, baseline }: Booted, played: ScenarioResult): Violation[] {
    const { lab, scenario } = this.#deps
    return [
      ...findViolations(world, lab, played, baseline, scenario.anomalies),
      ...(scenario.unhandled ? findUnhandledErrors(played) : []),
    ]
  }

  /** Returns the booted lab for this seed's block, and its behaviour without faults. */
  async #prepare(seed: number): Promise<Booted> {
    const worldSeed = toWorldSeed(seed)
    if (this.#booted?.seed === worldSeed) return this.#booted
    this.dispose()
    const { world, problem } = await this.#boot(worldSeed)
    // Hashes the part of the log that all runs share, so that it happens only once.
    world.log.hash()
    const booted: Booted = {
      seed: worldSeed,
      world,
      problem,
      ready: problem === null ? world.checkpoint() : null,
      baselineRun: null,
      baseline: null,
      baselineViolations: [],
      reach: [],
      targets: { links: [], processes: [], crash: [] },
    }
    this.#booted = booted
    if (problem !== null) return booted
    const played = await play(world, this.#deps.scenario, [])
    booted.baselineRun = played
    const broken = this.#judge(booted, played)
    booted.baselineViolations = broken.length > 0 ? broken : nothingSucceeded(played, world, this.#deps.causeIn)
    booted.reach = computeReach(
      [...played.during, ...played.after],
      world,
      this.#deps.causeIn,
      createEndpointNamer(this.#deps.scenario),
    )
    booted.baseline = recordBaseline(world, played)
    const targets = findFaultTargets(world, played.seq, this.#deps.lab, this.#deps.scenario.crash)
    // Restarting a job that has finished, such as a migration, would run it a second time.
    booted.targets = { ...targets, crash: targets.crash.filter((name) => world.process(name)?.exitCode !== 0) }
    return booted
  }

  async #boot(seed: number): ReturnType<SwarmDeps['boot']> {
    const booted = await this.#deps.boot(seed)
    if (booted.problem !== null) return booted
    const { world } = booted
    const { scenario, lab } = this.#deps
    const requests = listSetUpRequests(scenario)
    const waits = scenario.general || scenario.workload !== undefined || requests.length > 0
    const problem = (waits ? await warmUp(world, lab) : null) ?? (await sendSetUp(world, requests))
    if (scenario.workload && problem === null) await setUp(world, scenario.workload)
    return { world, problem }
  }

  async #putBack(booted: Booted): Promise<void> {
    if (booted.ready === null) await this.#bootAnew(booted)
    else await booted.world.restore(booted.ready)
  }

  /** Boots the same world again, because a process cannot be checkpointed or no checkpoint should be used. */
  async #bootAnew(booted: Booted): Promise<void> {
    booted.world.dispose()
    const { world, problem } = await this.#boot(booted.seed)
    world.log.hash()
    booted.world = world
    booted.ready = null
    // Trials on a lab that lacks a service would all seem to pass.
    if (problem !== null && booted.problem === null) throw new Error(`the lab failed to start again: ${problem}`)
  }
}

const scheduleOf = ({ seed, world }: Booted): Schedule => ({
  format: 'faultline-schedule/1',
  seed,
  machinesDiffer: world.machinesDiffer,
  until: world.now,
  commands: world.recorded(),
})

const notStarted = (seed: number, { problem, world }: Booted): SeedRun => ({
  seed,
  hash: world.log.hash(),
  injected: [],
  broken: [{ rule: 'stopped', subject: 'start', message: problem ?? '', seq: null }],
})

/** The links on which the lab's own services communicated without faults, and the services that may crash. */
export function findFaultTargets(world: World, seq: number, lab: Lab, crash: readonly string[] | null): Targets {
  const running = world.pods().filter((pod) => world.process(pod)!.running)
  const workloads = [...new Set(running.map((pod) => world.process(pod)!.service))].sort()
  const services = [
    ...lab.services.filter((service) => service.replicas > 0).map((service) => service.name),
    ...workloads,
  ]
  const serviceOf = (name: string): string => world.process(name)?.service ?? name
  const links = new Map<string, { from: string; to: string }>()
  const note = (from: string, to: string): void => {
    if (from !== to && services.includes(from)) links.set(`${from} ${to}`, { from, to })
  }
  for (const event of world.log.events) {
    if (event.kind === 'net.connect' || (event.kind === 'http.request' && event.seq >= seq))
      note(serviceOf(event.from), serviceOf(event.to))
  }
  for (const service of lab.services) for (const need of service.dependsOn) note(service.name, need.service)
  const sorted = [...links.values()].sort((a, b) => (`${a.from} ${a.to}` < `${b.from} ${b.to}` ? -1 : 1))
  return { links: sorted, processes: services, crash: [...(crash ?? services)], ...(lab.cluster && { workloads }) }
}
