import { isOwnProject, useAppStores, useLessonStores, useProgress } from '../../stores/index.ts'
import { isComplete } from '../../stores/progress.ts'

/** [A21] What it would cost the learner to see any of the solution now, in a sentence; '' if nothing. */
export function useSolutionCost(): string {
  const stores = useLessonStores()
  const card = useAppStores().cards.find(({ id }) => id === stores.lesson.id)
  const progress = useProgress(({ byLesson }) => byLesson[stores.lesson.id])
  const isSettled = progress?.usedSolution || (isComplete(progress) && progress!.aid !== 'solution')
  if (card === undefined || isOwnProject(stores) || isSettled) return ''
  return card.testsOut
    ? 'You can still finish the lesson, but it will not test you out of this part, and your record and certificate will say that you used the solution.'
    : 'Your record and certificate will say that you passed this lesson with the solution.'
}
