import { sql } from 'kysely'
import type { School } from '../school.ts'
import { recordGrade, ungraded } from './record-grade.ts'

const GIVEN_UP = 'the grader was interrupted too often. This does not count as an attempt: hand in again'

/**
 * [SC58] Finds the submissions that no job will grade. One whose job is gone gets another. One whose job has used up its
 * attempts may be what crashes the workers, so it is returned without a grade.
 */
export async function requeueOrphans(school: School): Promise<void> {
  // One statement sees submissions and jobs at the same moment. pg-boss orders the states from created to failed.
  const { rows } = await sql<{ id: string; user_id: string | null; is_exhausted: boolean }>`
    with jobs as not materialized (select data->>'submission' as id, state from pgboss.job where name = 'grade')
    select id, user_id, id::text in (select id from jobs where state = 'failed') as is_exhausted
    from submissions as one
    where key is null and not exists (select from jobs where jobs.id = one.id::text and state < 'completed')
  `.execute(school.db)
  for (const { id, user_id, is_exhausted } of rows) {
    school.log.warn({ submission: id }, is_exhausted ? 'a job has used up its attempts' : 'a job was lost')
    if (is_exhausted) await recordGrade(school, id, '', ungraded(GIVEN_UP))
    else await school.queue.send(school.db, 'grade', { submission: id }, { group: { id: user_id ?? id } })
  }
}
