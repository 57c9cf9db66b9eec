import type { Files } from '../../contract/files.ts'
import type { Definition, LocateRequest, Location } from '../../contract/location.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { Candidates, type Candidate } from './candidates.ts'
import { Experiments, type Change } from './experiments.ts'
import { chooseGoal } from './goal.ts'
import { Runner } from './runner.ts'

export interface LocateOptions extends LocateRequest {
  /** The files of python/locate. */
  program: Files
  /** The host's clock, in ms. Without it, only the number of changes is limited. */
  now?: () => number
}

/** Swaps seldom fit a design that differs much from the model's, so they leave this share of the limits to edits. */
const FOR_EDITS = 0.5
/** How many edits are tried in the definitions whose swap has cured the checks. */
const EDITS_WITHIN = 60
/** How many edits are tried alone, before one that cures some of the checks is combined with others. */
const EDITS_ALONE = 70
/** More places than this are no help. */
const MAX_PLACES = 3
/** So many checks tell whether a swap fits the rest of the learner's code. */
const SAMPLE = 3

/**
 * [G70] Finds where a learner's logic is wrong, by experiment: first with the model solution's definitions, then with
 * small edits. Resolves to null if no change makes the failed checks pass.
 */
export async function locate(options: LocateOptions): Promise<Location | null> {
  const { program, request, lesson, results, step, now = () => 0 } = options
  const begun = now()
  const starter = lesson ? buildStarterFiles(lesson) : {}
  const candidates = new Candidates(program, request.run.files, starter, Object.keys(lesson?.solution ?? {}))
  const [first] = chooseGoal(lesson, results, step).failing
  // A service that does not start has said why.
  if (!first || !candidates.isEdited || results.some(({ notStarted }) => notStarted)) return null
  const runner = new Runner(options)
  const others = step === undefined ? [] : await runner.runRemaining(results, first.seed)
  const goal = chooseGoal(lesson, [...results, ...others], step)
  const experiments = new Experiments(runner, candidates, goal, () => now() - begun)
  let found: Location | null = null
  const tell = (cure: Change): void => {
    if (cure.length > MAX_PLACES) return
    const places = cure.map(({ patches: _patches, ...place }) => place).sort(byPosition)
    found = { places, checks: goal.failing.map(({ id }) => id), changed: candidates.apply(cure)! }
    options.onFound?.(found)
  }
  const search = new Search(runner, candidates, experiments, candidates.orderModels(goal.models))
  experiments.share = 1 - FOR_EDITS
  const swapped = await search.swap()
  experiments.share = 1
  if (swapped) tell(swapped.cure)
  // A helper that the swap has bypassed leaves the function in doubt.
  if (options.stopsAtFunction && swapped?.cure.length === 1 && swapped.cure[0]!.bypassed.length === 0) return found
  const edited = await (swapped ? search.narrow(swapped.cure, swapped.model) : search.edit())
  if (edited) tell(edited)
  return found
}

const byPosition = ({ target: a }: Pick<Candidate, 'target'>, { target: b }: Pick<Candidate, 'target'>): number =>
  a.file === b.file ? a.from - b.from : a.file < b.file ? -1 : 1

const alone = (candidates: Candidate[]): Change[] => candidates.map((one) => [one])
const suspectsOf = ({ target, bypassed }: Candidate): Definition[] => [target, ...bypassed]
const contains = (outer: Definition, inner: Definition): boolean =>
  outer.file === inner.file && outer.from <= inner.from && inner.to <= outer.to

class Search {
  readonly #runner: Runner
  readonly #candidates: Candidates
  readonly #experiments: Experiments
  readonly #models: Files[]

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
      const cure =
        (await this.#experiments.findCure(alone(swaps))) ?? (await this.#experiments.findSmallestGroup(firsts))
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
    if (swaps.length === 1 || swaps.length > MAX_PLACES) return false
    for (const swap of swaps) if (!(await this.#experiments.isHarmless([swap], SAMPLE))) return false
    return true
  }

  async #edits(model: Files | undefined, within: Definition[]): Promise<Candidate[]> {
    return this.#experiments.isOver ? [] : this.#candidates.edits((await this.#runner.engines())[0]!, model, within)
  }
}
