/** Interval between two pings in milliseconds, while there is work. */
export const PING_INTERVAL_MS = 1000
/**
 * How many pings may stay unanswered before the thread counts as hung, for example in a native call that never returns.
 * Loops in Python are detected much earlier by counting (decision 4).
 */
const MISSES = 15
/** So many pings count in full, because measuring the load takes time too. */
const USUAL_MISSES = 3
/** How many pings a thread may miss on a computer that gives it hardly any time. */
const MAX_BUSY_MISSES = 120
/** Below this share of a core, the computer is called busy. */
const BUSY_SHARE = 0.4

interface Watched {
  ping(): void
  /** The share of a core that the thread can get at present. */
  measureShare(): number
  /** Called when the thread falls silent on a busy computer, and again when that is over. */
  busy(isBusy: boolean): void
  /** `hung`: the thread has had enough processor time to respond. */
  gone(cause: 'hung' | 'busy'): void
}

/**
 * [K32] Watches an engine that has work. It counts missed pings, not elapsed time. So after a page was throttled or a
 * laptop slept, there is one late tick, and the answer follows right behind it. On a busy computer, a ping counts only
 * as much as the thread could have run.
 */
export class Watchdog {
  readonly #watched: Watched
  #timer: ReturnType<typeof setInterval> | null = null
  #misses = 0
  #weightedMisses = 0
  #isBusy = false

  constructor(watched: Watched) {
    this.#watched = watched
  }

  /** Called for every message from the engine. */
  heard(): void {
    this.#misses = this.#weightedMisses = 0
    if (this.#isBusy) this.#watched.busy((this.#isBusy = false))
  }

  watch(on: boolean): void {
    if (on === (this.#timer !== null)) return
    if (this.#timer !== null) clearInterval(this.#timer)
    this.heard()
    this.#timer = on ? setInterval(() => this.#tick(), PING_INTERVAL_MS) : null
  }

  #tick(): void {
    const cause = this.#weightedMisses >= MISSES ? 'hung' : this.#misses >= MAX_BUSY_MISSES ? 'busy' : null
    if (cause !== null) {
      this.watch(false)
      return this.#watched.gone(cause)
    }
    const share = ++this.#misses > USUAL_MISSES ? this.#watched.measureShare() : 1
    this.#weightedMisses += share
    const isBusy =
      this.#misses > 2 * USUAL_MISSES &&
      this.#weightedMisses - USUAL_MISSES < BUSY_SHARE * (this.#misses - USUAL_MISSES)
    if (isBusy && !this.#isBusy) this.#watched.busy((this.#isBusy = true))
    this.#watched.ping()
  }
}
