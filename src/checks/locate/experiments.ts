import type { Candidate, Candidates } from './candidates.ts'
import type { Goal, Run } from './goal.ts'
import type { Runner } from './runner.ts'

/** Changes that are tried together. */
export type Change = Candidate[]

/** No further change is tried after so many, or after so many ms. Both count from the beginning of the search. */
export interface Budget {
  changes: number
  ms: number
}

/** A change has to pass this many failed checks, and those that have refuted others, before it gets all the checks. */
const SCREENING = 2
/** How many checks a group of swaps may be refuted by before it is given up. */
const ROUNDS = 4

/** Tries changes against a goal. Most are refuted by one cheap check. */
export class Experiments {
  readonly #runner: Runner
  readonly #candidates: Candidates
  readonly #goal: Goal
  readonly #elapsed: () => number
  /** The latest to refute a change comes first. */
  #screening: Run[]
  #tried = 0

  /** `elapsed`: ms since the search began. */
  constructor(runner: Runner, candidates: Candidates, goal: Goal, elapsed: () => number) {
    this.#runner = runner
    this.#candidates = candidates
    this.#goal = goal
    this.#elapsed = elapsed
    this.#screening = goal.failing.filter(({ isGenerated }, i) => i === 0 || !isGenerated).slice(0, SCREENING)
  }

  hasSpent({ changes, ms }: Budget): boolean {
    return this.#tried >= changes || this.#elapsed() > ms
  }

  /** Returns the first change with which the failed checks pass, and no other breaks. */
  async findFix(changes: readonly Change[], budget: Budget): Promise<Change | undefined> {
    const waiting = changes.filter((one) => this.#candidates.apply(one))
    while (waiting.length > 0 && !this.hasSpent(budget)) {
      const engines = await this.#runner.engines()
      const round = waiting.splice(0, engines.length)
      this.#tried += round.length
      const failures = await Promise.all(
        round.map((one, i) => this.#runner.findFailure(engines[i]!, this.#files(one), this.#screening)),
      )
      for (const one of round.filter((_, i) => !failures[i])) if (await this.#confirm(one)) return one
    }
    return undefined
  }

  /** Makes all these swaps, and then leaves out each that is not needed. */
  async findSmallestGroup(all: Change, budget: Budget): Promise<Change | undefined> {
    for (let round = 0; round < ROUNDS && all.length > 1 && (await this.#screen(all, budget)); round++) {
      let group = all
      for (const swap of all.toReversed()) {
        const rest = group.filter((one) => one !== swap)
        if (rest.length > 0 && (await this.#screen(rest, budget))) group = rest
      }
      if (this.hasSpent(budget)) break
      if (await this.#confirm(group)) return group
    }
    return undefined
  }

  /** How many of the failed checks a change is known to pass. */
  countFixed(change: Change): number {
    return this.#goal.failing.filter((run) => this.#runner.hasPassed(this.#files(change), run)).length
  }

  /** Whether the checks that passed before still do; with `limit`, the first so many. */
  async isHarmless(change: Change, limit = Infinity): Promise<boolean> {
    return !(await this.#runner.findAnyFailure(this.#files(change), this.#goal.passing.slice(0, limit)))
  }

  /** Begins the screening with a failed check that this change does not fix. */
  async aimBeyond(change: Change): Promise<void> {
    this.#promote(await this.#runner.findAnyFailure(this.#files(change), this.#goal.failing))
  }

  async #screen(change: Change, budget: Budget): Promise<boolean> {
    if (this.hasSpent(budget) || !this.#candidates.apply(change)) return false
    this.#tried++
    return !(await this.#runner.findAnyFailure(this.#files(change), this.#screening))
  }

  async #confirm(change: Change): Promise<boolean> {
    const { failing, passing } = this.#goal
    const failure = await this.#runner.findAnyFailure(this.#files(change), [...failing, ...passing])
    // Most changes fix nothing, so a failed check stays in front.
    if (failure && !this.#screening.includes(failure)) this.#screening = this.#screening.toSpliced(1, 0, failure)
    return !failure
  }

  #promote(run: Run | undefined): void {
    if (run) this.#screening = [run, ...this.#screening.filter((one) => one !== run)]
  }

  #files(change: Change): Record<string, string> {
    return this.#candidates.apply(change)!
  }
}
