import type { Files } from '../../contract/files.ts'
import type { LocateRequest, Location, Place } from '../../contract/location.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { Candidates, type Candidate } from './candidates.ts'
import { Experiments, type Budget, type Change } from './experiments.ts'
import { chooseGoal } from './goal.ts'
import { Runner } from './runner.ts'
import { findAlternative, findEdits, findSwaps, narrowSwaps, proposeEdits, suspectsOf } from './search.ts'

export interface LocateOptions extends LocateRequest {
  /** The files of python/locate. */
  program: Files
  /** The host's clock, in ms. Without it, only the number of changes is limited. */
  now?: () => number
}

const BUDGET: Budget = { changes: 150, ms: 120_000 }
/** Swaps seldom fit a design that differs much from the model's, so they leave half of the budget to edits. */
const SWAP_BUDGET: Budget = { changes: BUDGET.changes / 2, ms: BUDGET.ms / 2 }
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
  const tell = (fix: Change, alternative?: Candidate): void => {
    if (fix.flatMap(suspectsOf).length > MAX_SUSPECTS) return
    const places = fix.map(toPlace).sort(byPosition)
    if (alternative) places.push({ ...toPlace(alternative), isAlternative: true })
    found = { places, checks: goal.failing.map(({ id }) => id), changed: candidates.apply(fix)! }
    options.onFound?.(found)
  }
  const models = candidates.orderModels(goal.models)
  const search = { runner, candidates, experiments, budget: BUDGET }
  const swapped = await findSwaps({ ...search, budget: SWAP_BUDGET }, models)
  if (swapped) tell(swapped.fix)
  // A helper that the swap has bypassed leaves the function in doubt.
  if (options.stopsAtFunction && swapped?.fix.length === 1 && swapped.fix[0]!.bypassed.length === 0) return found
  if (swapped?.fix.every(({ target }) => target.kind === 'gap')) return found
  const edits = await proposeEdits(search, swapped?.model ?? models[0], swapped?.fix.flatMap(suspectsOf) ?? [])
  const edited = await (swapped ? narrowSwaps(search, swapped.fix, edits) : findEdits(search, edits))
  if (!edited) return found
  tell(edited)
  const alternative = await findAlternative(search, edited, edits)
  if (alternative) tell(edited, alternative)
  return found
}

const toPlace = ({ patches: _patches, wraps: _wraps, ...place }: Candidate): Place => place

const byPosition = ({ target: a }: Place, { target: b }: Place): number =>
  a.file === b.file ? a.from - b.from : a.file < b.file ? -1 : 1
