import { useCallback, useEffect } from 'react'
import type { OwnSubmission } from '../../../contract/school-learner.ts'
import { pageTimers } from '../../shared/hooks.tsx'
import { useLoaded } from '../../shared/use-loaded.ts'
import { useSchool } from '../use-school.ts'

/** In ms. The pauses grow, because a whole class may be waiting just before a deadline. */
const FIRST_PAUSE = 1000
const MAX_POLL_INTERVAL_MS = 8000

/** The learner's submissions of a lesson, latest first. They are reloaded while one waits for its grade. */
export function useSubmissions(lesson: string): ReturnType<typeof useLoaded<OwnSubmission[]>> {
  const school = useSchool()
  const loaded = useLoaded(
    useCallback(() => school.request<OwnSubmission[]>('GET', `/api/account/submissions/${lesson}`), [school, lesson]),
  )
  const { data, problem, reload } = loaded
  const isWanted = problem !== '' || (data?.some(({ result }) => result === null) ?? false)
  useEffect(() => {
    if (!isWanted) return
    let pause = FIRST_PAUSE
    const later = (): (() => void) =>
      pageTimers.after(pause, () => {
        reload()
        pause = Math.min(pause * 1.2, MAX_POLL_INTERVAL_MS)
        cancel = later()
      })
    let cancel = later()
    return () => cancel()
  }, [isWanted, reload])
  return loaded
}
