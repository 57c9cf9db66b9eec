import type { CheckRequest } from './grade.ts'
import type { RunRequest } from './run.ts'

/** A function with the marker that is not itself a check. python/faultline/lab/promises.py finds the same ones. */
const PROMISE = /^@pytest\.mark\.promise\b(?:.*\r?\n(?!def ))*.*\r?\ndef (?!test)/m

export const hasPromise = (file: unknown): boolean => typeof file === 'string' && PROMISE.test(file)

/**
 * [T7] The run from which the checks' worlds are made. Its machines differ if the checks state a promise. The setting
 * thus belongs to a lesson's edition, and work that was graded without it keeps its result.
 */
export const runOfChecks = ({ run, checks }: Pick<CheckRequest, 'run' | 'checks'>): RunRequest => ({
  ...run,
  machinesDiffer: Object.values(checks).some(hasPromise),
})
