import { expectedSeconds, totalSeconds } from './durations.ts'
import type { DueJob } from './plan.ts'
import { siteOf } from '../../tests/browser/sites.ts'

/** A job may take this much longer than expected without breaking the time limit. */
const MARGIN = 1.5
/** The estimate of the machine's speed starts as if jobs of this many seconds had taken as long as expected. */
const PRIOR_SECONDS = 120
/** The bounds on what one process gets: enough to be worth its start, and little enough to be lost or waited for. */
const GROUP = { minSeconds: 20, maxSeconds: 240, maxJobs: 150 }
/** The tests in each of these folders share files, so they must not run side by side. */
const SERIAL = /^(?:bench|cli\/installed|conformance|parity|workers)\//

/** Jobs of the same kind can share a process, and with it the loaded modules, a sandbox or a tab. */
function kindOf(job: DueJob): string {
  if (job.runner === 'tools') return job.name
  if (job.batch) return `${job.file} ${job.isBrief}`
  return `${job.runner} ${job.runner === 'browser' && siteOf(job.file)} ${job.isQuick || job.name.split('/')[0]}`
}

const lockOf = (job: DueJob): string | undefined => (job.isQuick ? undefined : SERIAL.exec(job.name)?.[0])

/** Hands out jobs to the workers in groups, and learns from their durations how fast this machine is. */
export class Queue {
  #waiting: DueJob[]
  readonly #workers: number
  readonly #running = new Set<DueJob[]>()
  #hasBegun = false
  #expected = PRIOR_SECONDS
  #actual = PRIOR_SECONDS

  constructor(jobs: DueJob[], workers: number) {
    this.#waiting = jobs
    this.#workers = workers
  }

  get waiting(): DueJob[] {
    return this.#waiting
  }

  /**
   * Returns the next job, with later ones that can share its process. The quick tests and the first other job start
   * even if the time is up. Otherwise a long job might never run.
   */
  take(secondsLeft: number): DueJob[] | undefined {
    const running = [...this.#running].flat()
    const locks = new Set(running.flatMap((job) => lockOf(job) ?? []))
    const free = this.#waiting.filter((job) => !locks.has(lockOf(job)!))
    const room = secondsLeft / this.#slowdown / MARGIN
    const fitting = free.filter((job) => job.isQuick || !this.#hasBegun || expectedSeconds(job) < room)
    // A browser needs more than one core. Without a time limit, the order matters less than pairing it with Node.
    const hasBrowser = running.some(({ runner }) => runner === 'browser')
    const isPartner = (job: DueJob): boolean =>
      job.isQuick === fitting[0]!.isQuick && (job.runner === 'browser') !== hasBrowser
    const first = (secondsLeft === Infinity && fitting.find(isPartner)) || fitting[0]
    if (first === undefined) return undefined

    const share = Math.max(GROUP.minSeconds, totalSeconds(this.#waiting) / this.#workers / 2)
    let seconds = Math.min(share, GROUP.maxSeconds, first.isQuick ? Infinity : room) - expectedSeconds(first)
    const group = [first]
    for (const job of fitting) {
      if (job === first || kindOf(job) !== kindOf(first)) continue
      if ((seconds -= expectedSeconds(job)) < 0 || group.length === GROUP.maxJobs) break
      group.push(job)
    }
    this.#waiting = this.#waiting.filter((job) => !group.includes(job))
    this.#running.add(group)
    this.#hasBegun ||= !first.isQuick
    return group
  }

  finish(group: DueJob[], seconds: number): void {
    this.#running.delete(group)
    this.#expected += totalSeconds(group)
    this.#actual += seconds
  }

  /** An estimate for all workers together. */
  get secondsToGo(): number {
    const seconds = totalSeconds(this.#waiting) + totalSeconds([...this.#running].flat()) / 2
    return (seconds * this.#slowdown) / this.#workers
  }

  get #slowdown(): number {
    return this.#actual / this.#expected
  }
}
