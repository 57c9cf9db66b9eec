import type { Grade } from '../../grading/grader.ts'
import type { School } from '../school.ts'
import { submissionChanged } from '../grades/changes.ts'
import { toResultColumns } from '../grades/result-summary.ts'
import { doubtCopiedSittings } from './copied-sittings.ts'

export const ungraded = (problem: string): Grade => ({ points: 0, pointsMax: 0, problem, isUngraded: true, checks: [] })

/** [SC3] Gives a submission its result, unless it has one already. `checks`: as in a Summary. */
export async function recordGrade(school: School, id: string, key: string, grade: Grade, checks = ''): Promise<void> {
  const recorded = await school.db.transaction().execute(async (trx) => {
    const change = await trx
      .updateTable('submissions')
      .set(toResultColumns(key, grade, { checks }))
      .where('id', '=', id)
      .where('key', 'is', null)
      .returning(['class_id as classId', 'lesson'])
      .executeTakeFirst()
    if (change) await submissionChanged(school, trx, id)
    if (change && grade.sitting) await doubtCopiedSittings(school, trx, change)
    return change
  })
  if (recorded) school.log.info({ submission: id, lesson: recorded.lesson, points: grade.points }, 'graded')
}
