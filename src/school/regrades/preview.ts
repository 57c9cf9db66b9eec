import type { Regrade } from '../../contract/school-teach.ts'
import type { School } from '../school.ts'

export const pendingRegrades = ({ db }: Pick<School, 'db'>, classId: string) =>
  db.selectFrom('regrades').select(['id', 'lesson']).where('class_id', '=', classId).where('applied_at', 'is', null)

/** [SC7] Returns how far a lesson's regrade has got; null if none has begun. */
export async function loadRegradeProgress(school: School, classId: string, lesson: string): Promise<Regrade | null> {
  const { db } = school
  const regrade = await pendingRegrades(school, classId).where('lesson', '=', lesson).executeTakeFirst()
  if (regrade === undefined) return null
  const all = db.selectFrom('regrade_results').where('regrade_id', '=', regrade.id)
  const results = await all.select(['submission_id', 'summary']).execute()
  const done = results.filter(({ summary }) => summary !== null)
  const kept = done.filter(({ summary }) => summary!.isUngraded)
  const first =
    kept[0] && (await all.select('grade').where('submission_id', '=', kept[0].submission_id).executeTakeFirst())
  const problem = first?.grade?.problem ?? ''
  return { id: regrade.id, total: results.length, done: done.length, kept: kept.length, problem }
}
