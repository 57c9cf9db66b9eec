import { hasFailed } from '../shared/stores/progress/check-summary.ts'
import { isLive, useChecks, useRun } from '../lab/index.ts'

/** [U125] The one action that the page highlights: Run at first, then Check, and help while a failure is up to date. */
export function useMainAction(): 'run' | 'check' | 'help' {
  const isRunning = useRun(isLive)
  return useChecks((checks) => {
    if (checks.status === 'idle') return isRunning ? 'check' : 'run'
    return hasFailed(checks) && !checks.stale ? 'help' : 'check'
  })
}
