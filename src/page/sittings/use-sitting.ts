import { useStore } from 'zustand/react'
import { useLessonStores } from '../lab/index.ts'
import type { SittingState, SittingStores } from './stores/state.ts'

/** Only for components that are shown in a sitting. */
export const useSitting = <T>(select: (state: SittingState) => T): T =>
  useStore(useLessonStores<SittingStores>().sitting!, select)
