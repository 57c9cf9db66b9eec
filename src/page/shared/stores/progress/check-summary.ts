import { isFailure, isProvedFailure } from '../../../../contract/check-outcome.ts'
import { nameOfCheck } from '../../../../contract/check-names.ts'
import type { CheckResult, PlannedCheck } from '../contract.ts'

/** The results of one check over all the seeds that it ran with. */
export interface CheckSummary {
  id: string
  title: string
  hidden: boolean
  points: number
  /** Set for a guard: the points that it takes off if it fails. */
  cost?: number | undefined
  /** Passed only if it passed on every seed. */
  outcome: CheckResult['outcome']
  /** The result to show: the first one that did not pass, or else the first. */
  shown: CheckResult
  results: readonly CheckResult[]
}

export function summariseChecks(results: readonly CheckResult[]): CheckSummary[] {
  const byId = new Map<string, CheckResult[]>()
  for (const result of results) byId.set(result.id, [...(byId.get(result.id) ?? []), result])
  return [...byId.values()].map(summaryOf)
}

/** A parametrised check has passed only if each of its cases has. */
export function hasNamedPassed(summaries: readonly CheckSummary[], name: string): boolean {
  const cases = summaries.filter(({ id }) => nameOfCheck(id) === name)
  return cases.length > 0 && cases.every(({ outcome }) => outcome === 'passed')
}

/** A check that is still running. Each check has its place in the list from the start, whichever result comes first. */
export interface CheckUnderWay extends Pick<PlannedCheck, 'id' | 'title' | 'hidden' | 'points' | 'cost'> {
  /** The results so far; null before the first. It counts as passed only once all of them are in. */
  summary: CheckSummary | null
  isDone: boolean
}

export function checksUnderWay(planned: readonly PlannedCheck[], results: readonly CheckResult[]): CheckUnderWay[] {
  const summaries = new Map(summariseChecks(results).map((summary) => [summary.id, summary]))
  return [...Map.groupBy(planned, ({ id }) => id)].map(([id, runs]) => {
    const summary = summaries.get(id) ?? null
    const { title, hidden, points, cost } = runs[0]!
    return {
      id,
      title,
      hidden,
      points,
      cost,
      summary,
      isDone: summary !== null && summary.results.length === runs.length,
    }
  })
}

export const hasFailed = ({ results }: { results: readonly CheckResult[] }): boolean => results.some(isProvedFailure)

/** [G48] Tells of failures while the other checks still run; '' if there are none. */
export function describeEarlyFailures(results: readonly CheckResult[]): string {
  const { length } = summariseChecks(results).filter(isFailure)
  return length === 0 ? '' : ` (${length}\u00a0failing)`
}

/** [G48] The failure to explain while the other checks still run. A hidden check has no explanation. */
export const findFirstFailure = (results: readonly CheckResult[]): CheckResult | undefined =>
  results.find((result) => !result.hidden && isProvedFailure(result))

function summaryOf(results: CheckResult[]): CheckSummary {
  const shown = (results.find((r) => r.outcome === 'error') ??
    results.find((r) => r.outcome === 'failed') ??
    results.find((r) => r.outcome === 'undecided') ??
    results[0])!
  return {
    id: shown.id,
    title: shown.title,
    hidden: shown.hidden,
    points: shown.points,
    cost: shown.cost,
    outcome: shown.outcome,
    shown,
    results,
  }
}
