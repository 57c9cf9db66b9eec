import { SECOND } from '../../lib/time.ts'
import { extractActs, isHeldUp, type Act, type ActOfType } from './acts.ts'
import { findDrawableValues } from './drawn-values.ts'
import { findVaryingKeys } from './generated-values.ts'
import type { ResponseClaim } from './response-claims.ts'
import { withPauses, type Step } from './steps.ts'
import { attemptCheck, type RunCheck } from './try-check.ts'
import { writeCheck, type Recipe } from './write-check.ts'

/** What somebody has done in a lab whose code works. */
export interface Recording extends Pick<Recipe, 'name' | 'title'> {
  acts: readonly Act[]
  /** A check starts from a fresh lab, so it may need these acts too. It does not judge their responses. */
  earlier: readonly Act[]
  /** A request that was held up must not take much longer than it did. */
  limitsTime?: boolean
  /** Draw the test data, wherever the code turns out to accept any. */
  draws?: boolean
}

export interface FittedCheck {
  recipe: Required<Recipe>
  hasSetUp: boolean
  /** Why the code fails it; null if it passes. A check that fails has its plainest form, for somebody to correct. */
  failure: string | null
}

/** Each value costs a run. */
const MAX_DRAWN_VALUES = 6

/** [E48] Finds the plainest check of a recording that the working code passes. `run` has to use at least two seeds. */
export async function fitCheck(recording: Recording, run: RunCheck): Promise<FittedCheck> {
  const { name, title, acts, earlier, draws } = recording
  const tried = new Map<string, string | null>()
  async function attempt(recipe: Required<Recipe>, hasSetUp: boolean): Promise<FittedCheck> {
    const text = writeCheck(recipe)
    if (!tried.has(text)) {
      const { outcome, message } = await attemptCheck(text, run)
      tried.set(text, outcome === 'passed' ? null : message)
    }
    return { recipe, hasSetUp, failure: tried.get(text) ?? null }
  }
  let plainest: FittedCheck | undefined
  for (const setUp of earlier.length > 0 ? [[], earlier] : [[]]) {
    const hasSetUp = setUp.length > 0
    const plain = { name, title, steps: listSteps(recording, setUp, false), drawn: [], varying: [] }
    let best = await attempt(plain, hasSetUp)
    plainest ??= best
    if (best.failure !== null) {
      const paused = listSteps(recording, setUp, true)
      const varying = await observeVarying({ ...plain, steps: paused }, run)
      best = await attempt({ ...plain, varying }, hasSetUp)
      if (best.failure !== null) best = await attempt({ ...plain, varying, steps: paused }, hasSetUp)
    }
    if (best.failure !== null) continue
    for (const one of draws ? findDrawableValues([...setUp, ...acts]).slice(0, MAX_DRAWN_VALUES) : []) {
      const next = await attempt({ ...best.recipe, drawn: [...best.recipe.drawn, one] }, hasSetUp)
      if (next.failure === null) best = next
    }
    return best
  }
  return plainest!
}

function listSteps({ acts, limitsTime }: Recording, setUp: readonly Act[], pauses: boolean): Step[] {
  const claimsOf = (act: ActOfType<'http'>): ResponseClaim[] => {
    if (setUp.includes(act)) return []
    if (!limitsTime || !isHeldUp(act)) return [{ kind: 'same' }]
    return [{ kind: 'same' }, { kind: 'within', seconds: Math.ceil(2 * (act.outcomes[0]!.elapsed / SECOND + 0.1)) / 2 }]
  }
  const all = [...setUp, ...acts]
    .sort((a, b) => a.seq - b.seq)
    .map((act) => (act.type === 'http' ? { ...act, claims: claimsOf(act) } : act))
  return (pauses ? withPauses(all, SECOND) : all).flatMap((step): Step[] =>
    step.type === 'restart' ? [step, { type: 'ready', process: step.process }] : [step],
  )
}

/** Takes the steps on each seed, at another time on each, and returns the keys whose values differ. */
async function observeVarying(recipe: Recipe, run: RunCheck): Promise<string[]> {
  const steps: Step[] = [
    { type: 'python', line: 'lab.sleep(lab.seed % 7 * 3)' },
    ...recipe.steps.map((step) => (step.type === 'http' ? { ...step, claims: [] } : step)),
    { type: 'python', line: 'raise AssertionError("only the log of a failed check is kept")' },
  ]
  const { logs } = await attemptCheck(writeCheck({ ...recipe, steps }), run)
  const [first = [], ...others] = logs.map((log) =>
    extractActs(log).flatMap((act) => (act.type === 'http' && act.times === 1 ? act.outcomes : [])),
  )
  const keys = others.flatMap((other) =>
    other.slice(0, first.length).flatMap((one, i) => findVaryingKeys(one, first[i]!)),
  )
  return [...new Set(keys)]
}

/** Tells the user what a check leaves out or adds. */
export function describeFit({ recipe: { drawn, varying }, hasSetUp }: FittedCheck): string[] {
  const list = (keys: readonly string[]): string => keys.map((key) => (key ? `“${key}”` : 'plain values')).join(', ')
  return [
    hasSetUp && 'The check first repeats the earlier steps that it depends on.',
    drawn.length > 0 && `The check uses different values for ${list(drawn.map(({ key }) => key))} on each random seed.`,
    varying.length > 0 && `The check does not compare what differs from run to run: ${list(varying)}.`,
  ].filter((sentence) => sentence !== false)
}
