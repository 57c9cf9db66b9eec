import { useCallback } from 'react'
import type { ExplainedTotal } from '../../../contract/scheme.ts'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import { useLoaded } from '../../shared/use-loaded.ts'
import { useSchool } from '../use-school.ts'

/** [SC110] The school's own total, which is asked for again whenever the standings have been. */
export function useTotal(classId: string | undefined, standings: readonly OwnStanding[] | undefined) {
  const school = useSchool()
  const load = useCallback(
    async () =>
      classId && standings
        ? school.request<ExplainedTotal>('GET', `/api/classes/${encodeURIComponent(classId)}/total`)
        : undefined,
    [school, classId, standings],
  )
  return useLoaded(load)
}
