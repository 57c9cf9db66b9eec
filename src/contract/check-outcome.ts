/** Whether a check has failed an assertion or raised an error. One that was skipped has done neither. */
export const isFailure = ({ outcome }: { outcome: string }): boolean => outcome === 'failed' || outcome === 'error'
