import { nameOfCheck } from '../../contract/check-names.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { CheckResult, Verdict } from '../../contract/grade.ts'
import type { CheckListener } from '../../contract/runtime.ts'
import type { WrittenCheck } from '../../contract/swarm.ts'
import { listControlSteps } from './steps.ts'
import { writeCheck, type Recipe } from './write-check.ts'

/** Runs a file of checks on one version of the code. */
export type RunCheck = (text: string, listener: CheckListener) => Promise<Verdict>

interface Attempt {
  /** `broken`: it has not come to a verdict on the code, as when a service does not start. */
  outcome: 'passed' | 'failed' | 'broken'
  message: string
}

/** Runs a file of checks. `logs` are those of the seeds on which a check has failed. */
export async function attemptCheck(
  text: string,
  run: RunCheck,
): Promise<Attempt & { logs: LabEvent[][]; results: CheckResult[] }> {
  const logs: LabEvent[][] = []
  const { results, error } = await run(text, { result() {}, log: (_id, _seed, log) => void logs.push(log) })
  if (error !== '' || results.length === 0)
    return { outcome: 'broken', message: error || 'no check ran', logs, results: [] }
  return { ...summarise(results), logs, results }
}

function summarise(results: readonly CheckResult[]): Attempt {
  const bad = results.find(({ outcome }) => outcome !== 'passed')
  if (bad === undefined) return { outcome: 'passed', message: '' }
  return { outcome: bad.outcome === 'failed' && !bad.notStarted ? 'failed' : 'broken', message: bad.message }
}

/**
 * Writes a check that is to fail on a bug, and its control. Most claims also hold if a request never gets as far as the
 * bug, so without the control, an edit that breaks the request would pass for a fix.
 */
export function writeBugCheck(recipe: Recipe): WrittenCheck {
  const { name } = recipe
  const steps = listControlSteps(recipe.steps)
  const control = { name: `${name}_control`, title: 'The same requests work if nothing provokes the bug', steps }
  const hasClaims = steps.some((step) => step.type === 'claim' || (step.type === 'http' && step.claims.length > 0))
  return { name, text: writeCheck(recipe, ...(hasClaims ? [control] : [])) }
}

/**
 * [E48] Tries a check on the code with its bug, where it has to fail and its control has to pass, and on the fixed code,
 * if there is any yet. Returns a sentence that says why the check is no good, or null.
 */
export async function tryBugCheck(
  { name, text }: WrittenCheck,
  buggy: RunCheck,
  fixed?: RunCheck,
): Promise<string | null> {
  const onBug = await attemptCheck(text, buggy)
  if (onBug.outcome === 'broken') return explain('The check could not run', onBug)
  if (onBug.outcome === 'passed')
    return 'The check passes on the code that has the bug, so it would not guard against it.'
  const control = summarise(onBug.results.filter(({ id }) => nameOfCheck(id) !== `test_${name}`))
  if (control.outcome !== 'passed') return explain('The check fails even if nothing provokes the bug', control)
  const onFix = fixed && (await attemptCheck(text, fixed))
  return onFix && onFix.outcome !== 'passed' ? explain('The check fails on the fixed code', onFix) : null
}

export const explain = (what: string, { message }: Pick<Attempt, 'message'>): string =>
  `${what}: ${message.replace(/\.$/, '')}.`
