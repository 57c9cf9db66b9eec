import { useCallback, useEffect } from 'react'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { useLoaded } from '../shared/use-loaded.ts'
import type { IncidentApp } from './stores/incidents.ts'
import { findProject, type Project } from './stores/projects.ts'

/** The project of a milestone for which the learner would be on call; null if there is none. */
export function useProject(id: string) {
  const { loadLesson, progress } = useAppStores()
  const isLoaded = useProgress(({ loaded }) => loaded)
  return useLoaded(
    useCallback(
      async () => (isLoaded ? findProject(await loadLesson(id), progress.getState().byLesson[id]) : undefined),
      [id, isLoaded, loadLesson, progress],
    ),
  )
}

/** [IP4] Prepares the project's next incident while the learner reads or writes, and ends that when they leave. */
export function usePrepareAhead(project: Project | null | undefined): void {
  const { incidents } = useAppStores<IncidentApp>()
  useEffect(() => {
    if (!project) return
    const leaving = new AbortController()
    const prepare = async () => {
      const loaded = await incidents!()
      if (leaving.signal.aborted || !loaded.mayPrepareAhead()) return
      leaving.signal.addEventListener('abort', loaded.release)
      await loaded.prepare(project, leaving.signal)
    }
    // Whoever asks for the incident hears of the failure.
    prepare().catch(() => {})
    return () => leaving.abort()
  }, [incidents, project])
}
