import { DEFENCE_LIMITS } from '../../contract/defence.ts'
import type { Action } from '../../contract/review.ts'
import { listStatuses, routeOf } from '../../course/review/symptoms.ts'
import type { StepOutcome } from '../../course/review/trial.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'
import type { Mistake } from './changes.ts'
import { isTrigger } from './triggers.ts'

/** A move, with what it has brought about in the learner's own project, and the blocks of code that ran meanwhile. */
export interface Step {
  action: Action
  outcome: StepOutcome
  blocks: ReadonlySet<string>
}

export interface Script {
  steps: Step[]
  /** The check that it retells, if any. */
  check?: string | undefined
}

/** What one mistake may cost, in successful requests. */
const BUDGET = 60
const COSTS = { start: 5, refused: 0.4, restart: 25, second: 0.3 }

const statusesOf = ({ outcome }: Step): number[] => listStatuses(outcome.effects)
const isRefused = (step: Step): boolean => statusesOf(step).every((status) => status >= 400 && status < 500)

/** A guess, which is why every proof is run again. */
function changesState(step: Step): boolean {
  if (step.action.do !== 'send') return true
  const hasSideEffect = step.outcome.links.length > 0 || (step.action.request.times ?? 1) > 1
  return hasSideEffect || (step.action.request.method !== 'GET' && !isRefused(step))
}

function costOf(step: Step): number {
  const { action } = step
  if (action.do === 'send') return (action.request.times ?? 1) * (isRefused(step) ? COSTS.refused : 1)
  return action.do === 'restart' ? COSTS.restart : action.do === 'wait' ? action.seconds * COSTS.second : 0
}

/** Returns the parts of the scripts that are likeliest to show a mistake, as far as the budget goes. */
export function aimAt({ blocks, isDeclaration, cause }: Mistake, scripts: readonly Script[]): Script[] {
  const runs = (step: Step): boolean => blocks.some((block) => step.blocks.has(block))
  const all = scripts.flatMap(({ steps }) => steps)
  const routes = new Set(isDeclaration ? all.filter(runs).map(({ action }) => routeOf(action)) : [])
  routes.delete('')
  // Some hosts keep a program's output to themselves.
  const isBlind = all.every((step) => step.blocks.size === 0)
  const reaches = (step: Step): boolean => isBlind || runs(step) || routes.has(routeOf(step.action))
  const parts = scripts.flatMap(({ steps, check }) => {
    const [first, last] = [steps.findIndex(reaches), steps.findLastIndex(reaches)]
    if (first < 0) return []
    // What a step has stored shows in the next few.
    const kept = steps.filter((step, i) => (i <= last ? reaches(step) || changesState(step) : i <= last + 3))
    if (cause && !kept.some(({ action }) => cause.triggers.some((one) => isTrigger(action, one)))) return []
    const paths = new Set(
      steps
        .filter(reaches)
        .map((step) => canonicalJson([[...step.blocks], statusesOf(step), isRefused(step) && step.action])),
    )
    const cost = kept.reduce((sum, step) => sum + costOf(step), COSTS.start)
    return [{ steps: kept, check, cost, worth: paths.size ** 2 / cost }]
  })
  let left = BUDGET
  const chosen: Script[] = []
  for (const { steps, check, cost } of parts.sort((a, b) => b.worth - a.worth)) {
    if (chosen.length > 0 && cost > left) continue
    chosen.push({ steps, check })
    left -= cost
  }
  return chosen
}

/** Returns some selections of the steps up to the last, within the limit of a proof. The simplest is first. */
export function shorten(steps: readonly Step[]): Action[][] {
  const room = DEFENCE_LIMITS.moves - 1
  const before = steps.slice(0, -1)
  const effective = before.filter(changesState)
  const fitted = (all: Step[], most: number): Step[] => (all.length > most ? [all[0]!, ...all.slice(1 - most)] : all)
  // A fault that the bug does not need would mislead whoever reads the proof.
  const requests = effective.filter(({ action }) => action.do === 'send')
  const selections = [
    [],
    requests.slice(0, 1),
    ...[3, room].flatMap((most) => [fitted(requests, most), fitted(effective, most)]),
    fitted(before, room),
  ]
  const trials = selections.map((chosen) => [...chosen, steps.at(-1)!].map(({ action }) => action))
  return [...new Map(trials.map((actions) => [canonicalJson(actions), actions])).values()]
}
