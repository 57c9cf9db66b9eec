import type { LessonStanding } from '../../contract/school.ts'
import { rescalePoints, roundPoints } from '../../grading/best-attempt.ts'
import { creditAfterPenalty } from '../../grading/lateness/penalty.ts'
import type { Facts } from './facts.ts'
import { hasFullPoints, withoutMarks } from './standing.ts'

const summaryOfBest = ({ best }: LessonStanding, facts: Facts | undefined) =>
  facts?.handIns.find(({ id }) => id === best)?.summary

/** [SC27] Points by hand decide by themselves, as in `faultline certify`. Otherwise a sitting can fail with many points. */
export function isEnoughToCertify(standing: LessonStanding, facts: Facts | undefined): boolean {
  const summary = summaryOfBest(standing, facts)
  if (!summary?.sitting) return hasFullPoints(standing)
  const needed = rescalePoints(summary.sitting.needed, summary.pointsMax, standing.pointsMax)
  return (standing.isOverridden || summary.sitting.passed) && (standing.checked ?? -1) >= needed
}

/** What a learner's page calls passed. That includes work which has lost points only for lateness. */
export function isPassed(standing: LessonStanding, facts: Facts | undefined): boolean {
  if (isEnoughToCertify(standing, facts)) return true
  const { earned, checked, isLate, daysLate } = standing
  if (earned === null || checked === null) return false
  const passes = summaryOfBest(standing, facts)?.sitting?.passed ?? earned >= withoutMarks(standing).pointsMax
  return passes && checked >= roundPoints(earned * creditAfterPenalty({ late: isLate, daysLate }, standing))
}
