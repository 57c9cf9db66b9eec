import { nameOfCheck } from '../../contract/check-names.ts'
import type { CheckOrder, PlannedCheck } from '../../contract/grade.ts'

/** Booting a lab takes as long as this many checks. With fewer left, no judge switches to the seed of another. */
const BOOT_IN_CHECKS = 3

/** Lower ranks run first. */
function rankCheck({ id, isGenerated }: PlannedCheck, { first = [], early = [], late = [] }: CheckOrder): number {
  const isEarly = early.includes(nameOfCheck(id))
  // It fails whenever anything is still missing, and a hand-written check says sooner what that is.
  if (isGenerated && !isEarly) return 5
  if (first.includes(id)) return isEarly ? 0 : 1
  if (isEarly) return 2
  return late.includes(nameOfCheck(id)) ? 4 : 3
}

/**
 * Assigns checks to judges. A judge keeps to the seed with which its lab was booted. When no check of that seed is
 * left, it helps with the seed that has the most. The order of the checks is the same on each seed.
 */
export class CheckAssignment {
  readonly #planned: readonly PlannedCheck[]
  /** Indexes of the planned checks, in the order in which they are assigned. */
  readonly #left: number[]
  readonly #seeds = new Map<unknown, number>()
  #order: CheckOrder = {}

  constructor(planned: readonly PlannedCheck[], order: CheckOrder) {
    this.#planned = planned
    this.#left = [...planned.keys()]
    this.reorder(order)
  }

  /** Whether there is enough work for another judge. */
  get isWorthJoining(): boolean {
    return this.#left.length > BOOT_IN_CHECKS
  }

  reorder(order: CheckOrder): void {
    this.#order = order
    const rank = (place: number): number => rankCheck(this.#planned[place]!, order)
    this.#left.sort((a, b) => rank(a) - rank(b) || a - b)
  }

  /** Adds a judge whose lab is booted with this seed. */
  join(judge: unknown, seed: number): void {
    if (!this.#seeds.has(judge)) this.#seeds.set(judge, seed)
  }

  leave(judge: unknown): void {
    this.#seeds.delete(judge)
  }

  /** Takes back a check that was interrupted. */
  putBack(place: number): void {
    this.#left.push(place)
    this.reorder(this.#order)
  }

  /** The index of this judge's next check among the wanted ones; null if the other judges handle the rest. */
  next(judge: unknown, isWanted = (_place: number): boolean => true): number | null {
    const wanted = this.#left.filter(isWanted)
    const seed = this.#seedFor(judge, wanted)
    const place = wanted.find((one) => this.#seedOf(one) === seed)
    if (place === undefined) return null
    this.#seeds.set(judge, seed!)
    this.#left.splice(this.#left.indexOf(place), 1)
    return place
  }

  #seedFor(judge: unknown, places: number[]): number | undefined {
    const own = this.#seeds.get(judge)
    const left = new Map<number, number>()
    for (const place of places) left.set(this.#seedOf(place), (left.get(this.#seedOf(place)) ?? 0) + 1)
    if (own !== undefined && left.has(own)) return own
    const others = [...this.#seeds].flatMap(([one, seed]) => (one === judge ? [] : [seed]))
    const worthwhile = [...left].filter(([seed, checks]) => checks > BOOT_IN_CHECKS || !others.includes(seed))
    return worthwhile.sort(([, a], [, b]) => b - a)[0]?.[0]
  }

  #seedOf(place: number): number {
    return this.#planned[place]!.seed
  }
}
