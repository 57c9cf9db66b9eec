import type { LabEvent } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import type { GradeWorld } from '../advance-time.ts'

/** Repeats the commands of a run in a world that stands at an earlier point of that run. */
export class Replayer {
  readonly #world: GradeWorld
  readonly #original: readonly LabEvent[]
  readonly #givesUp: () => boolean
  #next: number

  constructor(world: GradeWorld, original: readonly LabEvent[], givesUp: () => boolean) {
    this.#world = world
    this.#original = original
    this.#givesUp = givesUp
    this.#next = world.log.events.length
  }

  /** Runs until just before an event of the original, unless the world is past it. */
  async runUpTo(seq: number): Promise<void> {
    if (seq <= this.#next) return
    await this.#applyCommandsBefore(seq)
    const stop = (): boolean => this.#givesUp() || this.#world.log.events.length >= seq
    if (!stop()) await this.#world.runUntil(this.#original[seq]!.t, { stop })
  }

  /** Applies the commands that came before an event, and then lets the time pass until `t`. */
  async finish(seq: number, t: Ns): Promise<void> {
    await this.#applyCommandsBefore(seq)
    await this.#world.runUntil(t, { stop: this.#givesUp })
  }

  async #applyCommandsBefore(seq: number): Promise<void> {
    const world = this.#world
    for (const event of this.#original.slice(this.#next, seq)) {
      if (event.kind !== 'command') continue
      const stop = (): boolean => this.#givesUp() || (world.now >= event.t && world.steps! >= event.step)
      await world.runUntil(event.t, { stop })
      world.apply(event.command)
    }
    this.#next = seq
  }
}
