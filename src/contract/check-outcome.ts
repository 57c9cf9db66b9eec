import type { CheckResult } from './grade.ts'

/** Whether a check has failed an assertion or raised an error. One that was skipped has done neither. */
export const isFailure = ({ outcome }: Pick<CheckResult, 'outcome'>): boolean =>
  outcome === 'failed' || outcome === 'error'
