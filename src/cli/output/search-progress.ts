/** Shows the progress of a long search on a single line of the terminal. Shows nothing if stderr is not a terminal. */
export class Progress {
  readonly #shown: boolean
  readonly #words: () => string
  #last = 0

  constructor(quiet: boolean, words: () => string) {
    this.#shown = !quiet && process.stderr.isTTY === true
    this.#words = words
  }

  tick(): void {
    const now = performance.now()
    if (!this.#shown || now - this.#last < EVERY) return
    this.#last = now
    process.stderr.write(`\r\x1b[2K${this.#words()}`)
  }

  /** Removes the line. */
  clear(): void {
    if (this.#shown && this.#last > 0) process.stderr.write('\r\x1b[2K')
  }
}

/** Milliseconds between two updates of the line. */
const EVERY = 200
