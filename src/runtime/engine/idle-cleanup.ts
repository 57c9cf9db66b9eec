import type { MachinePool } from '../../process/pool.ts'
import type { EngineHost } from './host.ts'

/** How many milliseconds after a restart or the end of a run the interpreters that it has freed are reset. */
const RESET_AFTER = 300

/** Looks after the interpreters that nobody uses, at times when nobody is waiting for the engine. */
export class Housekeeping {
  readonly #pool: MachinePool
  readonly #host: EngineHost
  /** Counts the calls of `trimLater`, of which only the last one takes effect. */
  #trims = 0

  constructor(pool: MachinePool, host: EngineHost) {
    this.#pool = pool
    this.#host = host
  }

  /** Prepares used interpreters for the next start. */
  async resetLater(): Promise<void> {
    await this.#host.sleep(RESET_AFTER).done
    while (this.#pool.resetOne()) await this.#host.turn()
  }

  /** [K30] Returns the memory of surplus interpreters, unless they are needed again soon. */
  async trimLater(): Promise<void> {
    const { memory } = this.#host
    if (!memory) return
    const own = ++this.#trims
    await this.#host.sleep(memory.keepMs).done
    if (own !== this.#trims) return
    this.#pool.trim(memory.spareInterpreters)
    // Their abandoned stacks end first.
    await this.#host.turn()
    this.#pool.collect()
  }
}
