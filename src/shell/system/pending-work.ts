import { Failure } from './errors.ts'
import { until, type Run } from './task.ts'

/**
 * Does a command's asynchronous work, and returns its result. The work calls `flush` after writing to a stream, so that
 * the reader does not have to wait for its end.
 */
export type Await = <T>(work: (flush: () => void) => Promise<T>) => Run<T>

/** The host's package runs on a Node without Promise.withResolvers. */
function newSignal(): { promise: Promise<void>; resolve(): void } {
  let resolve = (): void => {}
  const promise = new Promise<void>((done) => (resolve = done))
  return { promise, resolve }
}

/** Joins the promises of a host's commands to a machine, whose processes are generators. */
export class PendingWork {
  /** Work begins only after the machine's output so far has been written, so that all output stays in order. */
  readonly #queued: (() => void)[] = []
  #running = 0
  #progress = newSignal()
  #error: { cause: unknown } | null = null

  readonly wait: Await = <T>(work: (flush: () => void) => Promise<T>): Run<T> => {
    let outcome = null as { value: T } | { failure: Failure } | null
    const flush = (): void => this.#progress.resolve()
    const run = async (): Promise<void> => {
      this.#running++
      try {
        outcome = { value: await work(flush) }
      } catch (cause) {
        if (cause instanceof Failure) outcome = { failure: cause }
        else this.#error ??= { cause }
      }
      this.#running--
      flush()
    }
    this.#queued.push(() => void run())
    return (function* () {
      yield* until(() => outcome !== null)
      if ('failure' in outcome!) throw outcome.failure
      return outcome!.value
    })()
  }

  /** Resolves when the machine has a reason to go on. With no work under way, that is the end of `sleep`. */
  async next(sleep: () => Promise<void>): Promise<void> {
    const isBusy = this.#running + this.#queued.length > 0
    for (const start of this.#queued.splice(0)) start()
    await (isBusy ? this.#progress.promise : sleep())
    this.#progress = newSignal()
    if (this.#error) throw this.#error.cause
  }
}
