import { PING_INTERVAL_MS } from '../client/watchdog.ts'

/** After so many missed pings, the frame's process is not running, whether it is dead or only waiting for its turn. */
const STALLED = 2
/** How many pings the frame may miss before a probe is opened, and after the probe has responded. */
const BEFORE_PROBE = 4
const AFTER_PROBE = 3
/** A probe that has joined a stalled process dies with it, so it is replaced after so many pings. */
const PROBE_AGAIN = 10

interface PulseHooks {
  ping(): void
  /** Opens an empty sandboxed frame, and returns the function that removes it. */
  openProbe(onResponse: () => void): () => void
  killed(): void
}

/**
 * [K26] [K32] Tells whether a sandbox's frame is alive. Chromium gives a site's sandboxed frames a process of their own,
 * and tells the page nothing when that is killed. Silence proves nothing, because the computer may be busy. But a new
 * frame shares the process if that still exists. So if the new frame responds and the old one does not, it is dead.
 */
export class FramePulse {
  readonly #hooks: PulseHooks
  readonly #timer = setInterval(() => this.#tick(), PING_INTERVAL_MS)
  #misses = 0
  #removeProbe: (() => void) | null = null
  #deadAt = Infinity

  constructor(hooks: PulseHooks) {
    this.#hooks = hooks
  }

  /** The frame's thread has no other work, so it responds even while its worker hangs. */
  get isStalled(): boolean {
    return this.#misses > STALLED
  }

  heard(): void {
    this.#misses = 0
    this.#deadAt = Infinity
    this.#removeProbe?.()
    this.#removeProbe = null
  }

  stop(): void {
    clearInterval(this.#timer)
    this.heard()
  }

  #tick(): void {
    if (this.#misses >= this.#deadAt) {
      this.stop()
      return this.#hooks.killed()
    }
    if (++this.#misses % PROBE_AGAIN === BEFORE_PROBE && this.#deadAt === Infinity) {
      this.#removeProbe?.()
      this.#removeProbe = this.#hooks.openProbe(() => (this.#deadAt = this.#misses + AFTER_PROBE))
    }
    this.#hooks.ping()
  }
}
