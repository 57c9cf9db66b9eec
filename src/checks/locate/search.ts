import type { Files } from '../../contract/files.ts'
import type { Definition } from '../../contract/location.ts'
import type { Candidate, Candidates } from './candidates.ts'
import type { Change, Experiments } from './experiments.ts'
import type { Runner } from './runner.ts'

/** How many edits are tried in the definitions whose swap has cured the checks. */
const EDITS_WITHIN = 60
/** How many edits are tried alone, before one that cures some of the checks is combined with others. */
const EDITS_ALONE = 70
/** How many further edits are tried, to see whether a change elsewhere does as well. */
const EDITS_ELSEWHERE = 25
/** A swap that does without more of the learner's helpers says little, so it is tried last. */
const MAX_BYPASSED = 2
/** A larger group of swaps is unlikely to stand for so many mistakes. */
const MAX_MISTAKES = 3
/** So many checks tell whether a swap fits the rest of the learner's code. */
const SAMPLE = 3

const alone = (candidates: Candidate[]): Change[] => candidates.map((one) => [one])
export const suspectsOf = ({ target, bypassed }: Candidate): Definition[] => [target, ...bypassed]
const contains = (outer: Definition, inner: Definition): boolean =>
  outer.file === inner.file && outer.from <= inner.from && inner.to <= outer.to

/** The order in which changes are tried. */
export class Search {
  readonly #runner: Runner
  readonly #candidates: Candidates
  readonly #experiments: Experiments
  readonly #models: Files[]
  /** The likeliest first. */
  #proposed: Candidate[] = []

  constructor(runner: Runner, candidates: Candidates, experiments: Experiments, models: Files[]) {
    this.#runner = runner
    this.#candidates = candidates
    this.#experiments = experiments
    this.#models = models
  }

  /** Swaps one definition at a time, and then several: for two mistakes, or for definitions that only fit together. */
  async swap(): Promise<{ cure: Change; model: Files } | undefined> {
    for (const model of this.#models) {
      const swaps = await this.#candidates.swaps((await this.#runner.engines())[0]!, model)
      const firsts = [
        ...Map.groupBy(swaps, ({ target }) => `${target.file}:${target.from} ${target.kind}`).values(),
      ].map(([one]) => one!)
      const isPrecise = ({ bypassed }: Candidate): boolean => bypassed.length <= MAX_BYPASSED
      const cure =
        (await this.#experiments.findCure(alone(swaps.filter(isPrecise)))) ??
        (await this.#experiments.findSmallestGroup(firsts)) ??
        (await this.#experiments.findCure(alone(swaps.filter((one) => !isPrecise(one)))))
      if (cure) return { cure, model }
    }
    return undefined
  }

  /** Looks for edits that can take the place of these swaps. */
  async narrow(swaps: Change, model: Files): Promise<Change | undefined> {
    const experiments = this.#experiments
    if (swaps.every(({ target }) => target.kind === 'gap')) return undefined
    const edits = await this.#edits(model, swaps.flatMap(suspectsOf))
    let cure = swaps
    for (const swap of (await this.#areIndependent(swaps)) ? swaps : []) {
      const own = edits.filter(({ target }) => suspectsOf(swap).some((one) => contains(one, target)))
      const others = cure.filter((one) => one !== swap)
      const found = await experiments.findCure(
        own.slice(0, EDITS_WITHIN / swaps.length).map((edit) => [...others, edit]),
      )
      const single = found && (await experiments.findCure([found.slice(-1)]))
      if (single) return single
      cure = found ?? cure
    }
    return cure === swaps ? experiments.findCure(alone(edits.slice(0, EDITS_WITHIN))) : cure
  }

  /** Tries edits in all that the learner has written. */
  async edit(): Promise<Change | undefined> {
    const experiments = this.#experiments
    const edits = await this.#edits(this.#models[0], [])
    const first = edits.slice(0, EDITS_ALONE)
    return (
      (await experiments.findCure(alone(first))) ??
      (await this.#findPair(first)) ??
      (await experiments.findCure(alone(edits.slice(EDITS_ALONE))))
    )
  }

  /** A change in one place can make up for a mistake in another, so the first edit that cures need not be the only one. */
  async findAlternative([edit, ...others]: Change): Promise<Candidate | undefined> {
    if (others.length > 0) return undefined
    const { target, lines } = edit!
    const isElsewhere = (one: Candidate): boolean =>
      one.target.file !== target.file || one.lines!.from > lines!.to || one.lines!.to < lines!.from
    const later = this.#proposed.slice(this.#proposed.indexOf(edit!) + 1)
    // What is missing can be added in many places.
    const rivals = later.filter((one) => isElsewhere(one) && one.bypassed.length === 0 && !one.lines!.isAddition)
    return (await this.#experiments.findCure(alone(rivals.slice(0, EDITS_ELSEWHERE))))?.[0]
  }

  /** With two mistakes, the correction of one cures some of the checks and breaks none. */
  async #findPair(edits: Candidate[]): Promise<Change | undefined> {
    const experiments = this.#experiments
    const cured = (edit: Candidate): number => experiments.countCured([edit])
    for (const edit of edits
      .filter(cured)
      .sort((a, b) => cured(b) - cured(a))
      .slice(0, SAMPLE)) {
      if (experiments.isOver || !(await experiments.isHarmless([edit]))) continue
      await experiments.aimBeyond([edit])
      return experiments.findCure(edits.filter((other) => other !== edit).map((other) => [edit, other]))
    }
    return undefined
  }

  /** Whether each of several swaps fits the learner's code by itself, and so corrects a mistake of its own. */
  async #areIndependent(swaps: Change): Promise<boolean> {
    if (swaps.length === 1 || swaps.length > MAX_MISTAKES) return false
    for (const swap of swaps) if (!(await this.#experiments.isHarmless([swap], SAMPLE))) return false
    return true
  }

  /** An edit that only adds something around one of the suspects may make up for a mistake in it. */
  async #edits(model: Files | undefined, suspects: Definition[]): Promise<Candidate[]> {
    if (this.#experiments.isOver) return []
    const edits = await this.#candidates.edits((await this.#runner.engines())[0]!, model, suspects)
    this.#proposed = edits.map((edit) => {
      const wrapped = suspects.filter(
        (one) => edit.wraps?.includes(one.name.split('.').at(-1)!) && !contains(one, edit.target),
      )
      return { ...edit, bypassed: [...edit.bypassed, ...wrapped] }
    })
    return this.#proposed
  }
}
