import { useState } from 'react'
import { hasFailed } from '../shared/stores/progress/check-summary.ts'
import { useChecks, useUi } from '../lab/index.ts'

/**
 * [U82] Whether the Checks panel shows a failure, and so takes the room of the map, which shows nothing of a check.
 * The answer stays the same while checks run, so that nothing moves.
 */
export function useFailureNeedsRoom(): boolean {
  const now = useChecks((checks) => (checks.status === 'running' ? null : hasFailed(checks)))
  const [last, setLast] = useState(false)
  if (now !== null && now !== last) setLast(now)
  return useUi(({ panel, enlarged }) => panel === 'checks' && enlarged !== 'map') && (now ?? last)
}
