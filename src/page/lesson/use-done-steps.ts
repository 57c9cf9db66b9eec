import { useLesson } from '../lab/index.ts'
import { useProgress } from '../shared/hooks.tsx'

const NONE: readonly string[] = []

/** The ids of the open lesson's steps that are ticked. */
export function useDoneSteps(): readonly string[] {
  const { id } = useLesson()
  return useProgress(({ byLesson }) => byLesson[id]?.steps ?? NONE)
}
