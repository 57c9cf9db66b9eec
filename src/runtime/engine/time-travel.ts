import type { TravelTarget } from '../../contract/runtime.ts'
import type { World } from '../../kernel/index.ts'
import { Checkpoints } from './checkpoints.ts'

/** Milliseconds of work between two moments at which messages are handled. */
const SLICE = 50
/**
 * If a return took longer than this (ms), a checkpoint is saved at the destination, because people tend to return
 * there.
 */
const LONG = 100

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

  /** `mostBytes`: of all checkpoints, if the usual limit does not apply. */
  constructor(world: World, realNow: () => number, mostBytes?: number) {
    this.#world = world
    this.#realNow = realNow
    this.#checkpoints = new Checkpoints(realNow, mostBytes)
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

  /** `turn` handles messages. It returns null if the run has to stop. */
  async goTo(place: TravelTarget, turn: () => Promise<void> | null): Promise<void> {
    const begun = this.#realNow()
    this.isReturning = true
    try {
      const { checkpoint, work } = this.#checkpoints.take(place)
      await this.#world.restore(checkpoint, { commands: place.commands })
      if (this.#world.log.length === 0) await this.#world.boot()
      await this.#playTo(place, turn)
      // The caller itself counts the time of the return as work.
      this.#work = work
      const way = this.#realNow() - begun
      if (way > LONG) this.#checkpoints.look(this.#world, work + way, true)
    } finally {
      this.isReturning = false
    }
  }

  async #playTo({ t, seq = Infinity }: TravelTarget, turn: () => Promise<void> | null): Promise<void> {
    const world = this.#world
    for (;;) {
      const begun = this.#realNow()
      const isThere = () => world.log.length > seq
      const result = await world.runUntil(t, { stop: () => isThere() || this.#realNow() - begun > SLICE })
      world.forget()
      if (result !== 'budget' || isThere()) return
      const turned = turn()
      if (turned === null) return
      await turned
    }
  }
}
