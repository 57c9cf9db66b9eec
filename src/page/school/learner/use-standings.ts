import { createContext, useContext } from 'react'
import { useStore } from 'zustand/react'
import type { StoreApi } from 'zustand/vanilla'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { useLessonStores } from '../../lab/index.ts'
import type { StandingsState } from '../stores/standings.ts'
import { useAccount, useCurrentClass } from '../use-school.ts'

export const StandingsContext = createContext<StoreApi<StandingsState> | null>(null)

/** The official grades in the present class. */
export const useStandings = (): StandingsState => useStore(useContext(StandingsContext)!)

export const useStanding = (id: string): OwnStanding | undefined =>
  useStandings().standings?.find(({ lesson }) => lesson === id)

/** Whether a learner is signed in. Staff can try handing in, but nothing is asked of them or closed to them. */
export function useIsLearner(): boolean {
  const [account, present] = [useAccount(), useCurrentClass()]
  return (
    account !== null &&
    (present ? [present] : account.classes).some(({ role, isArchived }) => role === 'learner' && !isArchived)
  )
}

/** Whether the page shows the user's own work on a lesson of the course. */
export function useIsOwnLesson(): boolean {
  const { cards } = useAppStores()
  const { kind, lesson } = useLessonStores()
  return (kind === 'lesson' || kind === 'sitting') && cards.some(({ id }) => id === lesson.id)
}
