import { useState } from 'react'
import { hasFailed } from '../shared/stores/progress/check-summary.ts'
import { getLayoutLab, useChecks, useRun, useUi } from '../lab/index.ts'
import { isLargeMap } from './map-size.ts'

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

/** [U82] While charts or traces take the room of a large map, returns a function that brings the map back for good. */
export function useDisplacedMap(): (() => void) | undefined {
  const [isKept, keep] = useState(false)
  const isLarge = useRun((run) => isLargeMap(getLayoutLab(run)))
  const needsRoom = useUi(({ panel, enlarged }) => (panel === 'metrics' || panel === 'traces') && enlarged === null)
  return isLarge && needsRoom && !isKept ? () => keep(true) : undefined
}
