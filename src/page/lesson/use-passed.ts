import { hasPassed } from '../lab/stores/checks.ts'
import { passedEarlier } from '../lab/stores/passed-earlier.ts'
import { useChecks, useLessonStores, useWorkspace } from '../lab/index.ts'
import { useProgress } from '../shared/hooks.tsx'
import { useLessonPosition } from '../course/use-lesson-position.ts'

/** Whether this is a lesson of the course, and all its checks have passed on the present files. */
export function usePassed(): boolean {
  const { lesson, shared } = useLessonStores()
  const progress = useProgress(({ byLesson }) => byLesson[lesson.id])
  const isAsPassed = useWorkspace((workspace) => shared === null && passedEarlier(progress, workspace))
  const isPassed = useChecks((checks) => (checks.status === 'idle' || checks.step ? isAsPassed : hasPassed(checks)))
  return useLessonPosition(lesson.id) !== null && isPassed
}
