import { useCallback } from 'react'
import { Redirect } from 'wouter'
import { usePathName } from '../course/use-path-name.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { useLoaded } from '../shared/use-loaded.ts'
import { SittingLoader } from '../sittings/SittingLoader.tsx'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import { NoProject } from './Briefing.tsx'
import { createDailyChoice } from './today.ts'

/** [IP7] The incident of the day is in a project if there is one, and otherwise comes from the drill. */
export default function TodayPage() {
  const app = useAppStores()
  const choose = app.storeOf(createDailyChoice)
  const path = usePathName()
  const isLoaded = useProgress(({ loaded }) => loaded)
  const { data: id, problem } = useLoaded(
    useCallback(async () => (isLoaded ? choose(path) : undefined), [choose, path, isLoaded]),
  )
  if (id) return <Redirect to={`/incident/${id}`} replace />
  if (id === undefined && problem === '') return <LessonSkeleton title="The incident of the day" />
  const first = app.cards.find(({ hasIncidents }) => hasIncidents)
  return first && !app.school && !app.cards.some(({ daily }) => daily) ? <NoProject id={first.id} /> : <SittingLoader />
}
