import { useEffect } from 'react'
import { useStore } from 'zustand/react'
import { useAppStores } from '../shared/hooks.tsx'
import { unfinishedOf, type UnfinishedState, type UnfinishedApp } from './stores/unfinished.ts'

/** It is up to date only in a page that calls `useWatchUnfinished`. */
export const useUnfinished = <T>(select: (state: UnfinishedState) => T): T =>
  useStore(unfinishedOf(useAppStores<UnfinishedApp>()), select)

/** Whether this lesson has edits and no pass, or a sitting without a result. */
export const isUnfinished = ({ lessons, sittings }: UnfinishedState, id: string): boolean =>
  lessons.includes(id) || sittings.some(({ lessonId, isDaily }) => lessonId === id && !isDaily)

/** [U114] Follows the clock, the learner's results and what they do in other tabs. `also` must not change. */
export function useWatchUnfinished(also?: () => Promise<void>): void {
  const unfinished = unfinishedOf(useAppStores<UnfinishedApp>())
  useEffect(() => {
    const refresh = () => void unfinished.getState().refresh(also)
    const stop = unfinished.getState().watch(also)
    addEventListener('focus', refresh)
    return () => {
      removeEventListener('focus', refresh)
      stop()
    }
  }, [unfinished, also])
}
