import { useStore } from 'zustand/react'
import { useLessonStores } from '../lab/index.ts'
import type { IncidentStores } from './stores/open-lab.ts'
import type { ResponseState } from './stores/response.ts'

export const useIncidentStores = (): IncidentStores => useLessonStores<IncidentStores>()

export const useResponse = <T>(select: (state: ResponseState) => T): T => useStore(useIncidentStores().response, select)

/** Whether the learner can deploy, or close the incident. */
export const canAct = ({ busy, isElsewhere, postMortem }: ResponseState): boolean =>
  busy === null && !isElsewhere && postMortem === null
