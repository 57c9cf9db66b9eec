import type { Files } from '../../contract/files.ts'
import type { LocateRequest, Location, Place } from '../../contract/location.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { Candidates, type Candidate } from './candidates.ts'
import { Experiments, type Change } from './experiments.ts'
import { chooseGoal } from './goal.ts'
import { Runner } from './runner.ts'
import { Search, suspectsOf } from './search.ts'

export interface LocateOptions extends LocateRequest {
  /** The files of python/locate. */
  program: Files
  /** The host's clock, in ms. Without it, only the number of changes is limited. */
  now?: () => number
}

/** Swaps seldom fit a design that differs much from the model's, so they leave this share of the limits to edits. */
const FOR_EDITS = 0.5
/** To name more definitions than this is no help. */
const MAX_SUSPECTS = 4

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
  const tell = (cure: Change, alternative?: Candidate): void => {
    if (cure.flatMap(suspectsOf).length > MAX_SUSPECTS) return
    const places = cure.map(toPlace).sort(byPosition)
    if (alternative) places.push({ ...toPlace(alternative), isAlternative: true })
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
  if (!edited) return found
  tell(edited)
  const alternative = await search.findAlternative(edited)
  if (alternative) tell(edited, alternative)
  return found
}

const toPlace = ({ patches: _patches, wraps: _wraps, ...place }: Candidate): Place => place

const byPosition = ({ target: a }: Place, { target: b }: Place): number =>
  a.file === b.file ? a.from - b.from : a.file < b.file ? -1 : 1
