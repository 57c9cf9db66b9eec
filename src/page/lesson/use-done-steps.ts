import { useMemo } from 'react'
import { listDoneSteps } from '../course/stores/passed-steps.ts'
import { useLesson } from '../lab/index.ts'
import { useProgress } from '../shared/hooks.tsx'

/** The ids of the open lesson's steps that are ticked. */
export function useDoneSteps(): readonly string[] {
  const lesson = useLesson()
  const stored = useProgress(({ byLesson }) => byLesson[lesson.id]?.steps)
  return useMemo(() => listDoneSteps(lesson, stored), [lesson, stored])
}
