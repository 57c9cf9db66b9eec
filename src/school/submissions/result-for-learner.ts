import { failureText } from '../../contract/failure-text.ts'
import type { OfficialResult, Submission } from '../../contract/school.ts'
import { isHidden, WITHHELD_CHECKS } from '../../contract/withheld.ts'
import type { Grade } from '../../grading/grader.ts'

/** [SC3] A submission as its learner sees it. Of a hidden check, that is only the outcome and the hint. */
export const toLearnerSubmission = (
  { id, lesson, at, grade }: { id: string; lesson: string; at: Date; grade: Grade | null },
  isHeld: boolean,
): Submission => ({
  id,
  lesson,
  at: at.getTime(),
  result: grade && (isHeld || grade.doubt === 'checks' ? toHeldResult : toLearnerResult)(grade),
})

/** [SC111] It says no more than the learner's own Check. A check's worth could show what the others have cost. */
function toHeldResult({ sitting, checks, ...grade }: Grade): OfficialResult {
  const visible = sitting ? [] : checks.filter(({ id }) => !id.startsWith(WITHHELD_CHECKS))
  const result = toLearnerResult({ ...grade, points: 0, pointsMax: 0, checks: visible })
  return {
    ...result,
    ...(!grade.isUngraded && { isHeld: true }),
    checks: result.checks.map(({ cost: _cost, ...check }) => ({ ...check, points: 0 })),
  }
}

export const toLearnerResult = (grade: Grade): OfficialResult => ({
  points: grade.points,
  pointsMax: grade.pointsMax,
  problem: grade.problem || (grade.notStarted?.message ?? ''),
  isUngraded: grade.isUngraded ?? false,
  ...(grade.sitting && { passed: grade.sitting.passed }),
  ...(grade.uncounted && { uncounted: grade.uncounted }),
  checks: grade.checks.map((check) => ({
    title: isHidden(check) ? 'A hidden check' : check.title,
    seed: check.seed,
    outcome: check.outcome,
    number: grade.checks.findIndex(({ id }) => id === check.id),
    points: check.points,
    ...(check.guard && { cost: check.cost }),
    ...failureText({ ...check, hidden: isHidden(check) }),
  })),
})
