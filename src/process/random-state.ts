import type { EntropyState } from './entropy.ts'

/** The state of Python's random generator: a count of the words already used, followed by this many words. */
const WORDS = 624

/**
 * The random data that a process gets before its program begins: its entropy stream and the seed of `random`. As long
 * as both are unchanged, nothing in the process depends on them. With other random data it would have done the same,
 * and its memory would differ only here.
 */
export class RandomState {
  readonly #entropy: EntropyState
  readonly #generator: Int32Array
  readonly #at: number
  /** Whether the program has used its random data. */
  isUsed: boolean

  /** `at`: the address of Python's generator in memory (python/faultline/emulation/chance.py). */
  constructor(entropy: EntropyState, heap: Uint8Array, at: number) {
    this.#entropy = [...entropy]
    this.#at = at
    this.#generator = this.#in(heap).slice()
    // A generator with another count is not freshly seeded.
    this.isUsed = this.#generator[0] !== WORDS
  }

  /** Checks whether the program has used its random data. */
  look(entropy: EntropyState, heap: Uint8Array): boolean {
    this.isUsed ||= entropy.some((word, i) => word !== this.#entropy[i]) || !this.#isAsSeeded(this.#in(heap))
    return this.isUsed
  }

  /** Writes the random data into the memory of another process that has not used its own. */
  deal(entropy: EntropyState, heap: Uint8Array): void {
    this.isUsed = false
    entropy.splice(0, 4, ...this.#entropy)
    this.#in(heap).set(this.#generator)
  }

  #in(heap: Uint8Array): Int32Array {
    return new Int32Array(heap.buffer, heap.byteOffset + this.#at, 1 + WORDS)
  }

  #isAsSeeded(generator: Int32Array): boolean {
    for (let i = 0; i <= WORDS; i++) if (generator[i] !== this.#generator[i]) return false
    return true
  }
}
