import type { CheckResult } from '../contract/grade.ts'
import { nameOfCheck } from '../contract/check-names.ts'

/** Returns the name of the test function, by which mutant.yaml identifies the check. */
export const getCheckName = (result: CheckResult): string => nameOfCheck(result.id)

export const filterFailed = (results: CheckResult[]): CheckResult[] => results.filter((r) => r.outcome === 'failed')

/** [G50] A promise may catch a mutant in any check, so a mutant need not name such failures. */
export const isByPromise = ({ promise, isGenerated }: CheckResult): boolean => promise !== undefined || !!isGenerated
