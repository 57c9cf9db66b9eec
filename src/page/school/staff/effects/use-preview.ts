import { useCallback } from 'react'
import type { Effect } from '../../../../contract/school-actions.ts'
import { useLoaded } from '../../../shared/use-loaded.ts'
import { useSchool } from '../../use-school.ts'
import { useSettled } from '../use-settled.ts'

export interface Preview<T = Effect> {
  /** Undefined until it is known for the request as it is now. */
  effect: T | undefined
  /** Why the school would refuse it; '' if it would not. */
  problem: string
}

/** [SC114] Asks what an action would do, as its `body` is typed. With null, it asks nothing. */
export function usePreview<T = Effect>(path: string, body: object | null, method = 'PUT'): Preview<T> {
  const school = useSchool()
  const typed = JSON.stringify(body && [method, path, { ...body, isPreview: true }])
  const settled = useSettled(typed)
  const load = useCallback(async () => {
    const sent = JSON.parse(settled) as [string, string, object] | null
    return { settled, effect: sent === null ? undefined : await school.request<T>(...sent) }
  }, [school, settled])
  const { data, problem } = useLoaded(load)
  return { effect: data?.settled === typed ? data.effect : undefined, problem: settled === typed ? problem : '' }
}
