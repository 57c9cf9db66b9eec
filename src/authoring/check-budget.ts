import { CHECK_BUDGET } from '../contract/check-budget.ts'
import type { CheckResult } from '../contract/grade.ts'
import { getCheckName } from './results.ts'

const formatMillions = (instructions: number): string => `${(instructions / 1e6).toFixed(1)} million`

/** The checks that were counted, each on its most expensive seed, and the most expensive first. */
export function rankByCost(results: readonly CheckResult[]): { name: string; instructions: number }[] {
  const counted = results.filter(({ instructions }) => instructions !== undefined)
  return [...Map.groupBy(counted, getCheckName)]
    .map(([name, runs]) => ({ name, instructions: Math.max(...runs.map(({ instructions }) => instructions!)) }))
    .sort((a, b) => b.instructions - a.instructions)
}

/** [G49] Names the check that a learner will wait for longest; '' if nothing was counted. */
export function describeLongestCheck(results: readonly CheckResult[]): string {
  const [longest] = rankByCost(results)
  if (longest === undefined) return ''
  const share = Math.ceil((100 * longest.instructions) / CHECK_BUDGET)
  return `slowest check: ${longest.name}, ${share} % of its CPU budget`
}

/** [G49] A note for each check that is over its budget. */
export const describeOverBudget = (results: readonly CheckResult[]): string[] =>
  rankByCost(results)
    .filter(({ instructions }) => instructions > CHECK_BUDGET)
    .map(
      ({ name, instructions }) =>
        `${name} takes ${formatMillions(instructions)} instructions, but the budget per check is ${formatMillions(CHECK_BUDGET)}. ` +
        'Learners wait for it whenever they press Check. Use fewer requests, fewer restarts or less virtual time.',
    )

/** [G51] What each check's generated traffic has left out. */
export const describeTraffic = (results: readonly CheckResult[]): string[] =>
  results.flatMap((result) => (result.notes ?? []).map((note) => `in ${getCheckName(result)}, ${note}.`))
