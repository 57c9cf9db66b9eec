import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { useLessonStores } from '../lab/index.ts'
import { describeSolutionCost } from './stores/solution-question.ts'

export function useSolutionCost(): string {
  const [app, stores] = [useAppStores(), useLessonStores()]
  return useProgress(() => describeSolutionCost(app, stores))
}
