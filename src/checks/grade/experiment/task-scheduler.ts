import type { Ns } from '../../../lib/time.ts'
import { overrideMembers } from '../override-members.ts'
import type { LabWorld } from '../advance-time.ts'

interface Waiting {
  until: Ns
  stop: () => boolean
  wake: (why: Ended) => void
  fail: (error: unknown) => void
}
type Ended = Awaited<ReturnType<LabWorld['runUntil']>>

/**
 * Coordinates several tasks that let time pass in one world, as threads do. Time passes once all of them wait, up to
 * the first moment for which one waits, and only one continues at a time. So their order is the same in every run.
 */
export class TaskScheduler {
  readonly world: LabWorld
  readonly #real: LabWorld
  /** The number of tasks that are doing something at this instant, instead of waiting for time to pass. */
  #active = 1
  #waiting: Waiting[] = []
  readonly #beside: Promise<void>[] = []

  constructor(world: LabWorld) {
    this.#real = world
    const runUntil: LabWorld['runUntil'] = (t, budget) => this.#runUntil(t, budget?.stop ?? (() => false))
    this.world = overrideMembers(world, { runUntil })
  }

  /** Starts work in parallel to the caller. */
  start(work: () => Promise<void>): void {
    this.#active++
    const ended = work().finally(() => this.#leave())
    // `all` reports the error, unless the caller has failed before it gets there.
    ended.catch(() => {})
    this.#beside.push(ended)
  }

  /** Waits for all started work. */
  async all(): Promise<void> {
    if (this.#beside.length === 0) return
    const ended = Promise.all(this.#beside.splice(0))
    this.#leave()
    await ended.finally(() => {
      this.#active++
    })
  }

  #leave(): void {
    this.#active--
    this.#passIfAllWait()
  }

  #runUntil(until: Ns, stop: () => boolean): Promise<Ended> {
    if (this.#active === 1) return this.#real.runUntil(until, { stop })
    return new Promise((resolve, reject) => {
      this.#waiting.push({ until, stop, wake: resolve, fail: reject })
      this.#passIfAllWait()
    })
  }

  #passIfAllWait(): void {
    if (this.#waiting.length === 0 || this.#waiting.length !== this.#active) return
    this.#pass().catch((error: unknown) => {
      for (const { fail } of this.#waiting.splice(0)) fail(error)
    })
  }

  async #pass(): Promise<void> {
    const until = Math.min(...this.#waiting.map((waiting) => waiting.until))
    const why = await this.#real.runUntil(until, { stop: () => this.#waiting.some((waiting) => waiting.stop()) })
    const next =
      this.#waiting.find((waiting) => this.#real.ended || waiting.stop() || waiting.until <= this.#real.now) ??
      this.#waiting[0]!
    this.#waiting = this.#waiting.filter((waiting) => waiting !== next)
    next.wake(why)
  }
}
