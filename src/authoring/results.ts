import type { CheckResult } from '../contract/grade.ts'

/** Returns the name of the test function, by which mutant.yaml identifies the check. */
export const nameOf = (result: CheckResult): string => (result.id.split('::').at(-1) ?? '').replace(/\[.*$/s, '')

export const failing = (results: CheckResult[]): CheckResult[] => results.filter((r) => r.outcome === 'failed')
