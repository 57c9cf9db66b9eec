import type { Grade } from '../../grading/grader.ts'
import type { Db } from '../database/tables.ts'
import { toResultColumns } from '../grades/result-summary.ts'
import type { Summary } from '../grades/tables.ts'

export async function awaitsRegrade(db: Db, regrade_id: string, submission_id: string): Promise<boolean> {
  const row = db
    .selectFrom('regrade_results')
    .select('key')
    .where((is) => is.and({ regrade_id, submission_id }))
  return (await row.executeTakeFirst())?.key === null
}

/** [SC7] Adds a submission's new result to a preview. */
export async function recordRegrade(
  db: Db,
  regrade_id: string,
  { id: submission_id, summary }: { id: string; summary: Summary | null },
  { key, grade, checks }: { key: string; grade: Grade; checks: string },
): Promise<void> {
  const isFree = summary?.isUngraded ?? summary?.isFree
  const copied = summary?.doubt === 'copied' && { doubt: summary.doubt }
  await db
    .updateTable('regrade_results')
    .set(toResultColumns(key, grade, { checks, ...(isFree && { isFree }), ...copied }))
    .where((is) => is.and({ regrade_id, submission_id }))
    .where('key', 'is', null)
    .execute()
}
