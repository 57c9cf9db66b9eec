import type { PlannedCheck } from '../../contract/grade.ts'

/** Booting a lab takes as long as this many checks. With fewer left, no judge switches to the seed of another. */
const BOOT_IN_CHECKS = 3

/**
 * Assigns checks to judges. A judge keeps to the seed with which its lab was booted. When no check of that seed is
 * left, it helps with the seed that has the most. The checks to run first come first on each seed.
 */
export class CheckAssignment {
  readonly #planned: readonly PlannedCheck[]
  /** Indexes of the planned checks, in the order in which they are assigned. */
  readonly #left: number[]
  readonly #seeds = new Map<unknown, number>()

  constructor(planned: readonly PlannedCheck[], first: readonly string[]) {
    this.#planned = planned
    const places = planned.map((_check, place) => place)
    const isFirst = (place: number): boolean => first.includes(planned[place]!.id)
    this.#left = [...places.filter(isFirst), ...places.filter((place) => !isFirst(place))]
  }

  /** Whether there is enough work for another judge. */
  get isWorthJoining(): boolean {
    return this.#left.length > BOOT_IN_CHECKS
  }

  /** Adds a judge whose lab is booted with this seed. */
  join(judge: unknown, seed: number): void {
    if (!this.#seeds.has(judge)) this.#seeds.set(judge, seed)
  }

  leave(judge: unknown): void {
    this.#seeds.delete(judge)
  }

  /** The index of this judge's next check; null if the other judges handle the rest. */
  next(judge: unknown): number | null {
    const seed = this.#seedFor(judge)
    const at = this.#left.findIndex((place) => this.#seedOf(place) === seed)
    if (at < 0) return null
    this.#seeds.set(judge, seed!)
    return this.#left.splice(at, 1)[0]!
  }

  #seedFor(judge: unknown): number | undefined {
    const own = this.#seeds.get(judge)
    const left = new Map<number, number>()
    for (const place of this.#left) left.set(this.#seedOf(place), (left.get(this.#seedOf(place)) ?? 0) + 1)
    if (own !== undefined && left.has(own)) return own
    const others = [...this.#seeds].flatMap(([one, seed]) => (one === judge ? [] : [seed]))
    const worthwhile = [...left].filter(([seed, checks]) => checks > BOOT_IN_CHECKS || !others.includes(seed))
    return worthwhile.sort(([, a], [, b]) => b - a)[0]?.[0]
  }

  #seedOf(place: number): number {
    return this.#planned[place]!.seed
  }
}
