import { Signpost } from 'lucide-react'
import { lazy, Suspense } from 'react'
import type { CheckResult } from '../../../../contract/grade.ts'
import { logKey, useChecks, useLessonStores } from '../../../stores/index.ts'
import { Button } from '../../design/index.ts'
import { useIsIntroduced } from '../../workbench/introduced-controls.ts'

const PointOfNoReturnSearch = lazy(() => import('./PointOfNoReturnSearch.tsx'))

/** The button that starts the search. It disappears once the search has begun. */
export function FindPointOfNoReturn({ result }: { result: CheckResult }) {
  const { checks } = useLessonStores()
  const key = logKey(result.id, result.seed)
  const isPossible = useChecks(
    (state) => state.status === 'done' && state.logs.has(key) && !state.pointsOfNoReturn.has(key),
  )
  const isIntroduced = useIsIntroduced('point-of-no-return')
  if (!isPossible || !isIntroduced || result.outcome !== 'failed') return null
  return (
    <Button
      size="sm"
      icon={<Signpost aria-hidden />}
      onPress={() => void checks.getState().findPointOfNoReturn(result)}
    >
      Find the point of no return
    </Button>
  )
}

/** Loads the view of a search once one has begun. */
export function PointOfNoReturn({ result, title }: { result: CheckResult; title: string }) {
  const hasBegun = useChecks((state) => state.pointsOfNoReturn.has(logKey(result.id, result.seed)))
  if (!hasBegun) return null
  return (
    <Suspense>
      <PointOfNoReturnSearch result={result} title={title} />
    </Suspense>
  )
}
