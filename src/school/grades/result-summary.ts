import type { Files } from '../../contract/files.ts'
import { CHECK_RUN_LIMITS, type FailedCheck } from '../../contract/school-teach.ts'
import type { Grade } from '../../grading/grader.ts'
import { listAttemptMistakes } from '../../grading/results.ts'
import { hashOf } from '../secrets.ts'
import type { Summary } from './tables.ts'

export const fingerprintFiles = (files: Files): string => hashOf(JSON.stringify(files))

export function listFailedChecks(grade: Grade): FailedCheck[] {
  const why = grade.problem || (grade.notStarted?.message ?? '')
  return listAttemptMistakes({ grade }).map(({ id, title, hint, message = why }) => ({ id, title, hint, message }))
}

/** The columns that hold a result. */
export function toResultColumns(key: string, grade: Grade, about: Pick<Summary, 'checks' | 'isFree' | 'doubt'>) {
  const { points, pointsMax, isUngraded, doubt, sitting } = grade
  const summary: Summary = {
    points,
    pointsMax,
    ...(doubt && { doubt }),
    ...about,
    ...(isUngraded && { isUngraded }),
    ...(sitting && { sitting: { passed: sitting.passed, needed: sitting.needed, hash: sitting.hash } }),
  }
  const failed = listFailedChecks(grade).map((one) => ({
    ...one,
    message: one.message.slice(0, CHECK_RUN_LIMITS.text),
  }))
  return { key, grade: JSON.stringify(grade), summary: JSON.stringify(summary), failed: JSON.stringify(failed) }
}
