import type { LessonStanding } from '../../contract/school.ts'
import { rescalePoints } from '../../grading/best-attempt.ts'
import type { Facts } from './facts.ts'
import { hasFullPoints } from './standing.ts'

/** [SC27] Points by hand decide by themselves, as in `faultline certify`. Otherwise a sitting can fail with many points. */
export function isEnoughToCertify(standing: LessonStanding, facts: Facts | undefined): boolean {
  const summary = facts?.handIns.find(({ id }) => id === standing.best)?.summary
  if (!summary?.sitting) return hasFullPoints(standing)
  const needed = rescalePoints(summary.sitting.needed, summary.pointsMax, standing.pointsMax)
  return (standing.isOverridden || summary.sitting.passed) && (standing.checked ?? -1) >= needed
}

/** What a learner's page calls passed. That includes work which has lost points only for lateness. */
export const isPassed = (standing: LessonStanding, facts: Facts | undefined): boolean =>
  standing.hasPassingWork || isEnoughToCertify(standing, facts)
