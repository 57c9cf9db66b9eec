import type { TimedCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import type { Checkpoint, World } from '../../kernel/index.ts'
import { SentRequests, type SentRequest } from '../scenario/sent-requests.ts'
import { findViolations, recordBaseline, type Baseline } from '../scenario/baseline.ts'
import type { ScenarioResult } from '../scenario/play-scenario.ts'
import type { ExploreDeps } from '../explore/start-point.ts'
import type { Schedule } from '../scenario/schedule.ts'
import { Steering } from './counterfactuals.ts'
import { findPointOfNoReturn, type Bounds, type FailedRun } from './point-of-no-return.ts'

type BranchDeps = Pick<ExploreDeps, 'lab' | 'scenario' | 'boot'>

/** Finds the point of no return of a failed branch by replaying its schedule. */
export async function bisectBranch(
  deps: BranchDeps,
  { commands, until }: Schedule,
  bounds: Bounds,
): Promise<PointOfNoReturn> {
  const branch = new FailedBranch(deps, commands, until, new Steering(bounds.isOver))
  try {
    await branch.open()
    return await findPointOfNoReturn(branch, bounds)
  } finally {
    branch.dispose()
  }
}

class FailedBranch implements FailedRun {
  readonly steering: Steering
  readonly #deps: BranchDeps
  readonly #commands: TimedCommand[]
  readonly #until: number
  #world: World | null = null
  #start: Checkpoint | null = null
  #baseline: Baseline | null = null

  constructor(deps: BranchDeps, commands: TimedCommand[], until: number, steering: Steering) {
    this.#deps = deps
    this.#commands = commands
    this.#until = until
    this.steering = steering
  }

  log(): readonly LabEvent[] {
    return this.#world!.log.events
  }

  /** Boots the lab and records what it does undisturbed. */
  async open(): Promise<void> {
    await this.#boot()
    this.#start = this.#world!.checkpoint()
    const played = await this.#playCommands(
      this.#commands.filter(({ command }) => command.type === 'http' || command.type === 'kubectl'),
    )
    this.#baseline = recordBaseline(this.#world!, played)
  }

  async play(): Promise<boolean> {
    if (this.#start === null) await this.#boot()
    else await this.#world!.restore(this.#start)
    const played = await this.#playCommands(this.#commands)
    return (
      findViolations(this.#world!, this.#deps.lab, played, this.#baseline, this.#deps.scenario.anomalies).length === 0
    )
  }

  dispose(): void {
    this.#world?.dispose()
    this.#world = null
  }

  async #boot(): Promise<void> {
    this.dispose()
    const { world, problem } = await this.#deps.boot()
    this.#world = world
    if (problem !== null) throw new Error(problem)
    this.steering.attach(world)
  }

  /**
   * Applies commands as a plain replay does. A command is due once its time has come and as many steps have run, or
   * when nothing is left to do before it.
   */
  async #playCommands(commands: readonly TimedCommand[]): Promise<ScenarioResult> {
    const world = this.#world!
    const played: ScenarioResult = { from: world.now, seq: world.log.length, during: [], after: [], probes: [] }
    for (const { t, step, command } of commands) {
      await world.runUntil(t, { stop: () => world.now >= t && world.steps >= step })
      world.apply(command)
    }
    await world.runUntil(this.#until)
    const answers = new SentRequests(world)
    const sent = answers.adopt(played.seq)
    await answers.settle()
    return { ...played, ...this.#byPart(sent) }
  }

  /** Groups a run's requests by the names that explore gave them (play-scenario.ts). */
  #byPart(sent: readonly SentRequest[]): Pick<ScenarioResult, 'during' | 'after' | 'probes'> {
    const named = (part: string): SentRequest[] => sent.filter(({ id }) => id.startsWith(`${part}-`))
    const probes = named('invariant').flatMap((request) => {
      const probe = this.#deps.scenario.invariants[Number(request.id.split('-')[1]) - 1]
      return probe ? [{ probe, sent: request }] : []
    })
    return { during: named('request'), after: named('after'), probes }
  }
}
