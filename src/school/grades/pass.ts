import type { LessonStanding } from '../../contract/school.ts'
import type { Facts } from './facts.ts'
import { withoutMarks } from './standing.ts'

/** [SC19] Whether a learner has passed a lesson. A sitting can pass without full points. */
export function isPassed(standing: LessonStanding, facts: Facts | undefined): boolean {
  const [{ earned, best, isOverridden }, { points, pointsMax }] = [standing, withoutMarks(standing)]
  const sitting = facts?.handIns.find(({ id }) => id === best)?.summary?.sitting
  return points !== null && (isOverridden ? points >= pointsMax : (sitting?.passed ?? earned! >= pointsMax))
}
