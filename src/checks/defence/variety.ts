import type { Action } from '../../contract/review.ts'
import type { Mistake } from './changes.ts'
import { needsFault } from './triggers.ts'

/** The share of challenges whose proof should need a fault. */
const FAULTS = 0.4
/** How many mistakes that need a fault may come to nothing, before the others have their turn. */
const PATIENCE = 3
/** What a try that comes to nothing counts for its file and its cause, where a challenge counts 1. */
const MISS = 0.4

const placeOf = ({ file, line }: Mistake): string => `${file}:${line}`

/** [DF9] Chooses the mistake to try next, so that a defence is spread over files and causes, and has some faults. */
export class Variety {
  readonly #practised: readonly string[]
  readonly #places = new Set<string>()
  /** How much each file and each cause has been used. */
  readonly #uses = new Map<string, number>()
  #challenges = 0
  #withFaults = 0
  #faultTries = 0

  constructor(practised: readonly string[]) {
    this.#practised = practised
  }

  /** Returns them with the best first. Equals keep their order. */
  sort(mistakes: readonly Mistake[]): Mistake[] {
    const wantsFault = this.#withFaults < FAULTS * this.#challenges && this.#faultTries < PATIENCE
    const costsOf = (one: Mistake): number[] => [
      Number(this.#practised.includes(one.id)),
      Number(!one.isNew),
      Number(this.#places.has(placeOf(one))),
      Number(needsFault(one) !== wantsFault),
      (this.#uses.get(one.file) ?? 0) + 2 * (this.#uses.get(one.cause?.kind ?? '') ?? 0),
    ]
    return mistakes
      .map((mistake) => ({ mistake, costs: costsOf(mistake) }))
      .sort((a, b) => a.costs.map((cost, i) => cost - b.costs[i]!).find(Boolean) ?? 0)
      .map(({ mistake }) => mistake)
  }

  noteTry(mistake: Mistake): void {
    if (needsFault(mistake)) this.#faultTries++
    this.#use(mistake, MISS)
  }

  noteChallenge(mistake: Mistake, proof: readonly Action[]): void {
    this.#challenges++
    if (proof.some((action) => action.do === 'inject' || action.do === 'restart')) this.#withFaults++
    this.#faultTries = 0
    this.#places.add(placeOf(mistake))
    this.#use(mistake, 1 - MISS)
  }

  #use({ file, cause }: Mistake, amount: number): void {
    for (const name of cause ? [file, cause.kind] : [file]) this.#uses.set(name, (this.#uses.get(name) ?? 0) + amount)
  }
}
