/** Something that an engine keeps only to save time later. */
export interface Cache {
  readonly bytes: number
  /** Drops its least useful entry. Returns false if it has none to spare. */
  dropOne(): boolean
}

/** The kinds of cache, in the order in which they give way. The later ones save more time for each byte. */
const KINDS = ['checkpoints', 'steps', 'images'] as const
export type CacheKind = (typeof KINDS)[number]

/** The share of the budget that is left to the caches, however much the processes need. Without it, checks would crawl. */
export const CACHE_SHARE = 0.2

/** The budget of an engine that is not told another, such as one of the command line. */
const DEFAULT_BYTES = 900e6

/**
 * [K44] The memory of one engine. It counts what the engine needs (its code and images, interpreters and database
 * servers), and keeps the caches within the rest. A process is never refused, because that would change its results.
 */
export class MemoryBudget {
  readonly #caches = new Map<Cache, CacheKind>()
  #limit: number
  #needed = 0

  constructor(bytes = DEFAULT_BYTES) {
    this.#limit = bytes
  }

  get limit(): number {
    return this.#limit
  }

  set limit(bytes: number) {
    this.#limit = bytes
    this.makeRoom('images')
  }

  get needed(): number {
    return this.#needed
  }

  get used(): number {
    return this.#needed + this.#cached
  }

  /** Whether the processes leave the caches less than their share. */
  get isShort(): boolean {
    return this.#needed > this.#limit * (1 - CACHE_SHARE)
  }

  get #cached(): number {
    let bytes = 0
    for (const cache of this.#caches.keys()) bytes += cache.bytes
    return bytes
  }

  /** Counts memory that the engine cannot do without. */
  take(bytes: number): void {
    this.#needed += bytes
    this.makeRoom('images')
  }

  release(bytes: number): void {
    this.#needed -= bytes
  }

  add(cache: Cache, kind: CacheKind): void {
    this.#caches.set(cache, kind)
  }

  remove(cache: Cache): void {
    this.#caches.delete(cache)
  }

  /** Makes room for further bytes in a cache, at the cost of its own kind and earlier ones. Returns whether they fit. */
  makeRoom(kind: CacheKind, bytes = 0): boolean {
    const room = Math.max(this.#limit - this.#needed, this.#limit * CACHE_SHARE)
    const fits = (): boolean => this.#cached + bytes <= room
    if (fits()) return true
    for (const giving of KINDS.slice(0, KINDS.indexOf(kind) + 1))
      for (const [cache, its] of this.#caches) while (its === giving && !fits() && cache.dropOne());
    return fits()
  }
}
