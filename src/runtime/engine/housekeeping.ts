import type { MachinePool } from '../../process/pool.ts'
import type { EngineHost } from './host.ts'

/** How many milliseconds after a restart or the end of a run the interpreters that it has freed are reset. */
const RESET_AFTER = 300
/** How many milliseconds after its last task an engine gives up its unused interpreters. */
export const TRIM_AFTER = 30_000
/** How many it keeps nevertheless, and makes in advance. Most labs have two services. */
export const SPARE_INTERPRETERS = 2

/** The share of the budget from which there is no room for the garbage that V8 lets pile up, which can be as much again. */
const FULL = 0.6
/** The largest share of the time for collecting that garbage. */
const COLLECTING_SHARE = 0.04

/** Frees the memory that an engine no longer uses, mostly at times when nobody is waiting for it. */
export class Housekeeping {
  readonly #pool: MachinePool
  readonly #host: EngineHost
  readonly #realNow: () => number
  /** Counts the calls of `trimLater`, of which only the last one takes effect. */
  #trims = 0
  /** The earliest time (ms) for the next collection. */
  #nextCollection = 0

  constructor(pool: MachinePool, host: EngineHost, realNow: () => number) {
    this.#realNow = realNow
    this.#pool = pool
    this.#host = host
  }

  /** Prepares used interpreters for the next start. */
  async resetLater(): Promise<void> {
    await this.#host.sleep(RESET_AFTER).done
    while (this.#pool.resetOne()) await this.#host.turn()
  }

  /** [K44] Returns the memory of surplus interpreters, unless they are needed again soon. */
  async trimLater(): Promise<void> {
    const own = ++this.#trims
    await this.#host.sleep(TRIM_AFTER).done
    if (own !== this.#trims) return
    this.#pool.trim(SPARE_INTERPRETERS)
    await this.#pool.freeDiscarded()
  }

  /** [K44] Collects garbage in the middle of a task, if the budget is filling up. */
  collectIfFull(): void {
    const { used, limit } = this.#pool.budget
    if (used >= FULL * limit) this.collectIfDue()
  }

  /** Collects garbage, unless that has had its share of the time. */
  collectIfDue(): void {
    const begun = this.#realNow()
    if (begun < this.#nextCollection) return
    this.#pool.collect()
    this.#nextCollection = begun + (this.#realNow() - begun) / COLLECTING_SHARE
  }

  /** [K44] Gives the engine another budget, and returns what no longer fits. */
  async setBudget(bytes: number): Promise<void> {
    this.#pool.budget.limit = bytes
    await this.#pool.makeRoom(0)
  }
}
