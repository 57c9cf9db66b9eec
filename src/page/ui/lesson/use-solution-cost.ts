import { useAppStores, useProgress } from '../../stores/app-hooks.tsx'
import { useLessonStores } from '../../stores/index.ts'
import { describeSolutionCost } from '../../stores/solution-question.ts'

export function useSolutionCost(): string {
  const [app, stores] = [useAppStores(), useLessonStores()]
  return useProgress(() => describeSolutionCost(app, stores))
}
