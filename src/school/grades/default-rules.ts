import type { Release } from '../../contract/scheme.ts'
import { EXAM_ATTEMPTS } from '../../grading/exam-rules.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { HandIn } from './facts.ts'

/** The part of a lesson's rules that decides when results are shown. */
interface ReleaseRules {
  scheme: { release: Release }
  shownUntil: number | null
}

/** [SC174] The limit where neither the class nor grading.yaml has set one. */
export const getDefaultAttempts = ({ secret }: SyllabusEntry): number | null =>
  secret === 'tasks' ? EXAM_ATTEMPTS : null

/** [SC174] When results are released where neither the class nor grading.yaml says so. */
export function getDefaultRelease({ secret }: SyllabusEntry, due: number | null): Release {
  if (secret === undefined) return 'at-once'
  if (due !== null) return 'deadline'
  return secret === 'tasks' ? 'on-request' : 'at-once'
}

/** [SC175] Whether the result of work that arrived `at` that time was shown before the school held any by default. */
export const wasShown = ({ shownUntil }: Pick<ReleaseRules, 'shownUntil'>, at: number): boolean =>
  shownUntil !== null && at <= shownUntil

const isPass = ({ summary }: HandIn): boolean =>
  summary !== null && !summary.isUngraded && (summary.sitting?.passed ?? summary.points >= summary.pointsMax)

/**
 * [SC175] When one learner gets their grade. One that they already have stays, unless they try to improve on a fail:
 * the grade would then give away the new result.
 */
export function getLearnerRelease(rules: ReleaseRules, handIns: readonly HandIn[], hasGrade: boolean): Release {
  if (rules.shownUntil === null) return rules.scheme.release
  const shown = handIns.filter(({ at }) => wasShown(rules, at))
  return shown.some(isPass) || (hasGrade && shown.length === handIns.length) ? 'at-once' : rules.scheme.release
}
