import { expectedSeconds, totalSeconds } from './durations.ts'
import type { Job } from './jobs.ts'
import { siteOf } from '../../tests/browser/sites.ts'

/** The estimate of the machine's speed starts as if jobs of this many seconds had taken as long as expected. */
const PRIOR_SECONDS = 120
/** The bounds on what one process gets: enough to be worth its start, and little enough to be lost or waited for. */
const GROUP = { minSeconds: 20, maxSeconds: 240, maxJobs: 150 }
/** The tests in each of these folders share files, so they must not run side by side. */
const SERIAL = /^(?:bench|cli\/installed|conformance|parity|workers)\//

/** Jobs of the same kind can share a process, and with it the loaded modules, a sandbox or a tab. */
function kindOf(job: Job): string {
  if (job.runner === 'tools') return job.name
  if (job.batch) return job.file
  return `${job.runner} ${job.runner === 'browser' && siteOf(job.file)} ${job.isQuick || job.name.split('/')[0]}`
}

const lockOf = (job: Job): string | undefined => (job.isQuick ? undefined : SERIAL.exec(job.name)?.[0])

/** Hands out jobs to the workers in groups, and learns from their durations how fast this machine is. */
export class Queue {
  #waiting: Job[]
  readonly #workers: number
  readonly #running = new Set<Job[]>()
  #expected = PRIOR_SECONDS
  #actual = PRIOR_SECONDS

  constructor(jobs: Job[], workers: number) {
    this.#waiting = jobs
    this.#workers = workers
  }

  get waiting(): Job[] {
    return this.#waiting
  }

  /** Returns the next job that fits into the time, with later ones that can share its process. */
  take(secondsLeft: number): Job[] | undefined {
    const running = [...this.#running].flat()
    const locks = new Set(running.flatMap((job) => lockOf(job) ?? []))
    const room = secondsLeft / this.#slowdown
    const fitting = this.#waiting.filter((job) => !locks.has(lockOf(job)!) && expectedSeconds(job) < room)
    // A browser needs more than one core, so it runs beside Node. That also gives its long jobs a share of the time.
    const hasBrowser = running.some(({ runner }) => runner === 'browser')
    const isPartner = (job: Job): boolean =>
      job.isQuick === fitting[0]!.isQuick && (job.runner === 'browser') !== hasBrowser
    const first = (running.length > 0 && fitting.find(isPartner)) || fitting[0]
    if (first === undefined) return undefined

    const share = Math.max(GROUP.minSeconds, totalSeconds(this.#waiting) / this.#workers / 2)
    let seconds = Math.min(share, GROUP.maxSeconds) - expectedSeconds(first)
    let ahead = 0
    const group = [first]
    for (const job of fitting.filter(({ runner }) => runner === first.runner)) {
      // A job that would not get its turn in time must not jump the queue.
      if ((ahead += expectedSeconds(job)) > room) break
      if (job === first || kindOf(job) !== kindOf(first)) continue
      if ((seconds -= expectedSeconds(job)) < 0 || group.length === GROUP.maxJobs) break
      group.push(job)
    }
    this.#waiting = this.#waiting.filter((job) => !group.includes(job))
    this.#running.add(group)
    return group
  }

  finish(group: Job[], seconds: number): void {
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
