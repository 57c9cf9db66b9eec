interface Run {
  outcome: string
}

/** Whether a check has failed an assertion or raised an error. */
export const isProvedFailure = ({ outcome }: Run): boolean => outcome === 'failed' || outcome === 'error'

/** Whether a check has run without passing, which [G87] includes one that is undecided. A skipped one has not run. */
export const isFailure = (run: Run): boolean => isProvedFailure(run) || run.outcome === 'undecided'

/** [G87] The undecided runs of the checks that no other seed has failed. */
export const filterUndecided = <R extends Run & { id: string }>(runs: readonly R[]): R[] =>
  runs.filter(
    ({ id, outcome }) => outcome === 'undecided' && !runs.some((other) => other.id === id && isProvedFailure(other)),
  )
