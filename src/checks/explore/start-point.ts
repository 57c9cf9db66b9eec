import type { Lab } from '../../contract/lab.ts'
import type { Reach } from '../../contract/workload.ts'
import type { Ns } from '../../lib/time.ts'
import type { Checkpoint, World } from '../../kernel/index.ts'
import type { Deviation } from './decisions.ts'
import type { Histories } from './process-hashes.ts'
import type { CauseFinder } from '../scenario/reach.ts'
import type { PlainRequest, Scenario } from '../scenario/scenario.ts'
import { sendSetUp } from '../scenario/set-up-requests.ts'

export interface ExploreDeps {
  lab: Lab
  scenario: Scenario
  /** Requests that are sent one after the other before the exploration starts. */
  setup: PlainRequest[]
  /** The histories with which `boot` wraps its processes. */
  histories: Histories
  /** Returns a started lab, or the reason why it did not start. The world is new, and nothing else uses it. */
  boot(): Promise<{ world: World; problem: string | null }>
  /**
   * Judges each branch, instead of the rules and the scenario's invariants. The world is at the end of the branch, and
   * may go on from there. Resolves to false to end the search.
   */
  look?(world: World, deviations: readonly Deviation[]): Promise<boolean>
  causeIn?: CauseFinder
  /** Hears what the requests get in the undisturbed branch. */
  tellReach?(reach: Reach[]): void
  /** The host's clock in ms, only for measuring speed. */
  realNow(): number
}

/** The moment at which the exploration starts: a world that can be restored to it, or booted again up to it. */
export class StartPoint {
  readonly #deps: ExploreDeps
  #world: World | null = null
  #checkpoint: Checkpoint | null = null
  #problem: string | null = null
  now: Ns = 0
  /** The length of the log and the number of applied commands at this moment. */
  seq = 0

  constructor(deps: ExploreDeps) {
    this.#deps = deps
  }

  get world(): World {
    return this.#world!
  }

  /** Boots the lab and sends the setup requests. Returns the problem if the lab does not start. */
  async open(): Promise<string | null> {
    await this.#boot()
    if (this.#problem === null) this.#checkpoint = this.world.checkpoint()
    return this.#problem
  }

  /**
   * Restores the world to this moment, or to a later one. If a process cannot be checkpointed, the lab is booted again,
   * which gives the same world.
   */
  async putBack(later: Checkpoint | undefined = undefined): Promise<void> {
    const checkpoint = later ?? this.#checkpoint
    if (checkpoint === null) await this.#boot()
    else await this.world.restore(checkpoint)
  }

  dispose(): void {
    this.#world?.dispose()
    this.#world = null
  }

  async #boot(): Promise<void> {
    this.dispose()
    const { world, problem } = await this.#deps.boot()
    this.#world = world
    this.#problem = problem ?? (await sendSetUp(world, this.#deps.setup))
    if (this.#problem !== null) return
    // The first schedule switches threads wherever it can, so the branches need not vary it.
    if (this.#deps.scenario.races)
      world.apply({ type: 'arm', id: 'explore-threads', spec: { type: 'thread_switches', schedule: 0 }, scope: {} })
    world.log.hash()
    this.now = world.now
    this.seq = world.log.events.length
  }
}
