import { expectedSeconds, totalSeconds } from './durations.ts'
import type { Job } from './jobs.ts'

/** A job may take this much longer than expected without breaking the time limit. */
const MARGIN = 1.5
/** The estimate of the machine's speed starts as if jobs of this many seconds had taken as long as expected. */
const PRIOR_SECONDS = 120

/** Hands out jobs to the workers, and learns from their durations how fast this machine is. */
export class Queue {
  readonly waiting: Job[]
  readonly #running = new Set<Job>()
  #expected = PRIOR_SECONDS
  #actual = PRIOR_SECONDS

  constructor(jobs: Job[]) {
    this.waiting = [...jobs]
  }

  /** Only rotating jobs are held back for lack of time. */
  take(secondsLeft: number): Job | undefined {
    const running = [...this.#running]
    const free = this.waiting.filter((job) => !job.isSerial || running.every(({ suite }) => suite !== job.suite))
    const fitting = free.filter(
      (job) => job.tier !== 'rotating' || expectedSeconds(job) * this.#slowdown * MARGIN < secondsLeft,
    )
    const due = fitting.filter(({ tier }) => tier === fitting[0]!.tier)
    // A browser needs more than one core, so it is paired with a Node job for as long as there are any.
    const hasBrowser = running.some(({ runner }) => runner === 'browser')
    const job = due.find(({ runner }) => (runner === 'browser') !== hasBrowser) ?? due[0]
    if (job === undefined) return undefined
    this.waiting.splice(this.waiting.indexOf(job), 1)
    this.#running.add(job)
    return job
  }

  finish(job: Job, seconds: number): void {
    this.#running.delete(job)
    this.#expected += expectedSeconds(job)
    this.#actual += seconds
  }

  /** An estimate for a single worker. */
  get secondsToGo(): number {
    return (totalSeconds(this.waiting) + totalSeconds(this.#running) / 2) * this.#slowdown
  }

  get #slowdown(): number {
    return this.#actual / this.#expected
  }
}
