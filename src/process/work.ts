import type { EmscriptenModule } from './image.ts'
import type { Work } from '../contract/process.ts'

/**
 * Reads what a program is working on from its memory at `address`, where python/faultline/core/work.py writes it. It is
 * read for each message that the program sends or prints, which costs next to nothing. A call for each change would
 * take longer than most callbacks.
 */
export class WorkReader {
  readonly #module: EmscriptenModule
  readonly #address: number
  #values: Float64Array = new Float64Array(0)

  constructor(module: EmscriptenModule, address: number) {
    this.#module = module
    this.#address = address
  }

  /** What the program is working on; undefined if that did not come over a connection. */
  get work(): Work | undefined {
    const values = this.#now()
    return values[0] === 0 ? undefined : { fd: values[0]!, at: values[1]! }
  }

  /** The number of rounds that the event loop has made. */
  get rounds(): number {
    return this.#now()[2]!
  }

  #now(): Float64Array {
    // When the memory grows, its old buffer is detached and all views of it become empty.
    if (this.#values.length === 0) this.#values = new Float64Array(this.#module.HEAPU8.buffer, this.#address, 3)
    return this.#values
  }
}

export const isSameWork = (a: Work | undefined, b: Work | undefined): boolean => a?.fd === b?.fd && a?.at === b?.at
