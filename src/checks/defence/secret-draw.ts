import { sha256 } from '@noble/hashes/sha2.js'

/** Draws from a seed by a cryptographic hash, so that what a candidate has seen says nothing about the rest. */
export class SecretDraw {
  readonly #seed: string

  constructor(seed: string) {
    this.#seed = seed
  }

  /** Uniform in [0, 1), and always the same for a name. */
  unit(name: string): number {
    const digest = sha256(new TextEncoder().encode(`${this.#seed}\0${name}`))
    return new DataView(digest.buffer, digest.byteOffset).getUint32(0) / 2 ** 32
  }

  shuffle<T>(name: string, items: readonly T[]): T[] {
    return items
      .map((item, i) => ({ item, rank: this.unit(`${name} ${i}`) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ item }) => item)
  }
}
