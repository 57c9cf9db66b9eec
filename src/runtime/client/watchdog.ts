/** Interval between two pings in milliseconds, while there is work. */
const EVERY = 1000
/**
 * How many pings may stay unanswered before the thread counts as hung, for example in a native call that never returns.
 * Loops in Python are detected much earlier by counting (docs/contributing/DECISIONS.md), so this can be patient with a busy
 * machine.
 */
const MISSES = 15

/**
 * Watches an engine that has work. It counts missed pings, not elapsed time. So after a page was throttled or a laptop
 * slept, there is one late tick, and the answer follows right behind it.
 */
export class Watchdog {
  #timer: ReturnType<typeof setInterval> | null = null
  #misses = 0
  readonly #ping: () => void
  readonly #gone: () => void
  readonly #patience: number

  constructor(ping: () => void, gone: () => void, patience = MISSES) {
    this.#ping = ping
    this.#gone = gone
    this.#patience = patience
  }

  /** Called for every message from the engine. */
  heard(): void {
    this.#misses = 0
  }

  watch(on: boolean): void {
    if (on === (this.#timer !== null)) return
    if (this.#timer !== null) clearInterval(this.#timer)
    this.#misses = 0
    this.#timer = on ? setInterval(() => this.#tick(), EVERY) : null
  }

  #tick(): void {
    if (this.#misses >= this.#patience) {
      this.watch(false)
      this.#gone()
      return
    }
    this.#misses++
    this.#ping()
  }
}
