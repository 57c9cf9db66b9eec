import type { CheckResult } from '../contract/grade.ts'
import { nameOfCheck } from '../contract/check-names.ts'

/** Returns the name of the test function, by which mutant.yaml identifies the check. */
export const getCheckName = (result: CheckResult): string => nameOfCheck(result.id)

export const filterFailed = (results: CheckResult[]): CheckResult[] => results.filter((r) => r.outcome === 'failed')

/** [G50] A promise may catch a mutant in any check, so a mutant need not name such failures. */
export const isByPromise = ({ promise, isGenerated }: CheckResult): boolean => promise !== undefined || !!isGenerated

/** [G50] Says why a check counts as untested although mutants fail it; '' if none does. It begins with a space. */
export function explainUncounted(
  reports: readonly { kind: string; name: string; results: CheckResult[] }[],
  check: string,
): string {
  const isUncounted = (result: CheckResult): boolean => getCheckName(result) === check && isByPromise(result)
  const mutant = reports.find(({ kind, results }) => kind === 'mutant' && filterFailed(results).some(isUncounted))
  return mutant ? ` (${mutant.name} only breaks a promise there, which does not test the check's own assertions)` : ''
}
