import type { TravelTarget } from '../../contract/runtime.ts'
import type { Checkpoint, World } from '../../kernel/index.ts'
import type { MemoryBudget } from '../../process/memory-budget.ts'
import { Checkpoints } from './checkpoints.ts'

/** Milliseconds of work between two moments at which messages are handled. */
const SLICE = 50
/**
 * If a return took longer than this (ms), a checkpoint is saved at the destination, because people tend to return
 * there.
 */
const LONG = 100
/** The most milliseconds of work that a lab replays in order to continue after it has lent its interpreters. */
const MAX_REPLAY = 15_000

/** Handles messages. Returns null if the run has to stop. */
type Turn = () => Promise<void> | null

/**
 * Returns a run to earlier moments (SPEC C3). It restores the latest checkpoint before the moment and replays what
 * happened from there.
 */
export class TimeTravel {
  readonly #world: World
  readonly #realNow: () => number
  readonly #checkpoints: Checkpoints
  /** Milliseconds of work from the beginning of the run to its current position. */
  #work = 0
  isReturning = false

  constructor(world: World, realNow: () => number, budget?: MemoryBudget) {
    this.#world = world
    this.#realNow = realNow
    this.#checkpoints = new Checkpoints(realNow, budget)
  }

  dispose(): void {
    this.#checkpoints.dispose()
  }

  /** The bytes that all checkpoints take, and their number. */
  get bytes(): number {
    return this.#checkpoints.bytes
  }
  get count(): number {
    return this.#checkpoints.count
  }

  /** Saves a checkpoint of this moment, even if it is too soon for one. */
  keep(): void {
    this.#checkpoints.look(this.#world, this.#work, true)
  }

  /** Called before the lab is booted. */
  begin(): void {
    this.#checkpoints.look(this.#world, 0, true)
  }

  /** `isAwaited`: somebody is waiting for what the lab does next. */
  worked(ms: number, isAwaited = false): void {
    this.#work += ms
    if (isAwaited && this.#checkpoints.canWait(this.#work)) return
    if (!this.#world.ended) this.#checkpoints.look(this.#world, this.#work)
  }

  async goTo(place: TravelTarget, turn: Turn): Promise<void> {
    const begun = this.#realNow()
    const { checkpoint, work } = this.#checkpoints.take(place)
    await this.#replay(checkpoint, place, () => this.#world.log.length > (place.seq ?? Infinity), turn)
    // The caller itself counts the time of the return as work.
    this.#work = work
    const way = this.#realNow() - begun
    if (way > LONG) this.#checkpoints.look(this.#world, work + way, true)
  }

  /**
   * [K45] Releases the world's processes, and returns a function that brings them back to this very step. Returns null
   * instead if that would take too long, because a process has parked threads and so no recent checkpoint.
   */
  suspend(): ((turn: Turn) => Promise<void>) | null {
    const world = this.#world
    const { now: t, steps, state } = world
    const mark = world.log.mark()
    const commands = [...world.recorded(), ...world.stillToReplay()]
    const exact = world.checkpoint()
    const { checkpoint, work } = exact
      ? { checkpoint: exact, work: this.#work }
      : this.#checkpoints.take({ t, commands, known: world.log.length })
    if (this.#work - work > MAX_REPLAY) return null
    world.releaseProcesses()
    return async (turn) => {
      await this.#replay(checkpoint, { t, commands }, () => world.steps >= steps, turn)
      if (world.steps >= steps) return
      // The run has to stop, and its log must end where the listener's does.
      world.releaseProcesses()
      world.adopt(state, mark, [])
    }
  }

  async #replay(
    from: Checkpoint,
    { t, commands }: Pick<TravelTarget, 't' | 'commands'>,
    isThere: () => boolean,
    turn: Turn,
  ): Promise<void> {
    const world = this.#world
    this.isReturning = true
    try {
      await world.restore(from, { commands })
      if (world.log.length === 0) await world.boot()
      for (;;) {
        const begun = this.#realNow()
        const result = await world.runUntil(t, { stop: () => isThere() || this.#realNow() - begun > SLICE })
        world.forget()
        if (result !== 'budget' || isThere()) return
        const turned = turn()
        if (turned === null) return
        await turned
      }
    } finally {
      this.isReturning = false
    }
  }
}
