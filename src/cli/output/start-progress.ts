import type { StartCounts } from '../../contract/runtime.ts'
import { plural } from '../../lib/plural.ts'
import { Progress } from './search-progress.ts'

/** Milliseconds between two lines if stderr is not a terminal. */
const EVERY = 10_000

/**
 * Shows on stderr how far a lab's services have started. On a terminal it uses a single line; elsewhere it prints a
 * line now and then if the start takes long.
 */
export class StartProgressReporter {
  readonly #quiet: boolean
  readonly #progress: Progress
  #words = ''
  #told = performance.now()

  constructor(quiet: boolean) {
    this.#quiet = quiet || process.stderr.isTTY === true
    this.#progress = new Progress(quiet, () => this.#words)
  }

  readonly take = ({ made, started, of }: StartCounts): void => {
    if (started === of) {
      this.#progress.clear()
      return
    }
    this.#words = `Starting ${plural(of, 'service')}: ${made < of ? `${made} loaded` : `${started} started`}`
    this.#progress.tick()
    if (this.#quiet || performance.now() - this.#told < EVERY) return
    this.#told = performance.now()
    process.stderr.write(`${this.#words}\n`)
  }

  /** Call this before printing anything else. */
  clear(): void {
    this.#progress.clear()
  }
}
