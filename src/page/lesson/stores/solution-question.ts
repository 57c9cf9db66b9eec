import { isOwnProject, type LessonStores } from '../../lab/stores/lesson-stores.ts'
import { canLoseUnaidedPass } from '../../shared/stores/progress/progress.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import type { SolutionUse } from '../../lab/stores/ui.ts'

export type Learner = Pick<AppStores, 'cards' | 'progress'>

/** [A21] What it would cost the learner to see any of the solution now, in a sentence; '' if nothing. */
export function describeSolutionCost({ cards, progress }: Learner, stores: LessonStores): string {
  const card = cards.find(({ id }) => id === stores.lesson.id)
  if (card === undefined || isOwnProject(stores) || !canLoseUnaidedPass(progress.getState().byLesson[card.id]))
    return ''
  return card.testsOut
    ? 'You can still finish the lesson, but it will not let you skip this part, and your record and certificate will say that you used the solution.'
    : 'Your record and certificate will say that you passed this lesson with the solution.'
}

/**
 * [U104] Calls `proceed`, which shows a part of the solution. If that has a cost, it first waits for `confirmSolution`.
 * The whole solution is always asked about, because one key opens it. So is a figure, which does not look like a
 * way to the solution.
 */
export function askAboutSolution(learner: Learner, stores: LessonStores, use: SolutionUse, proceed: () => void): void {
  if (use !== 'whole' && use !== 'figure' && describeSolutionCost(learner, stores) === '') proceed()
  else stores.ui.setState({ solutionQuestion: { use, proceed } })
}

/** Answers the open question with yes. This notes the use of the solution in the learner's progress. */
export function confirmSolution(learner: Learner, stores: LessonStores): void {
  const { solutionQuestion } = stores.ui.getState()
  if (solutionQuestion === null) return
  declineSolution(stores)
  if (!isOwnProject(stores)) void learner.progress.getState().noteSolutionUsed(stores.lesson.id)
  solutionQuestion.proceed()
}

export const declineSolution = ({ ui }: LessonStores): void => ui.setState({ solutionQuestion: null })

/** [U72] Shows what a coding step changes in the model solution. */
export const showStepSolution = (learner: Learner, stores: LessonStores, id: string): void =>
  askAboutSolution(learner, stores, 'step', () => stores.ui.getState().compare({ kind: 'step', id }))
