import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import type { LessonProgress } from '../shared/stores/ports.ts'
import { countText } from '../../views/reducers/units.ts'
import { dateText } from './dates.ts'

/** Whether the learner has run a lesson's checks or done one of its exercises. */
export const hasBegun = (progress: LessonProgress | undefined): progress is LessonProgress =>
  progress !== undefined && (progress.total > 0 || (progress.steps?.length ?? 0) > 0)

/** Says what the learner has achieved in a lesson, a drill or an exam. */
export function resultText(
  { isSitting, minutes }: LessonCard,
  progress: LessonProgress | undefined,
  isUnfinished = false,
): string {
  if (!hasBegun(progress)) return isUnfinished ? 'Started' : `Not attempted · ${minutes} min`
  if (progress.total === 0) return 'Started'
  const points = `${progress.points} of ${countText(progress.pointsMax, 'point')}`
  if (isComplete(progress)) {
    const when = progress.finished === undefined ? '' : ` on ${dateText(progress.finished)}`
    return `Passed${when} · ${points}`
  }
  const checks = `${progress.passed.length} of ${countText(progress.total, 'check')} passed`
  return `${isSitting ? 'Not passed yet' : checks} · ${points}`
}
