import { sql } from 'kysely'
import { lock } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { standingsChanged, type Change } from '../grades/changes.ts'
import type { School } from '../school.ts'

/**
 * [SC134] Puts in doubt every sitting of a lesson that several of a class have handed in. The hash of a sitting's log
 * covers the nanosecond of every action, so two people cannot earn points with the same. `db` is a transaction.
 */
export async function doubtCopiedSittings(school: School, db: Db, { classId, lesson }: Change): Promise<void> {
  // Copies that are graded at the same moment would not see each other.
  await lock(db, `sittings ${classId} ${lesson}`)
  const { rows } = await sql<{ user: string }>`
    with earning as (
      select id, user_id, summary->'sitting'->>'hash' as hash from submissions
      where class_id = ${classId} and lesson = ${lesson} and (summary->>'points')::float8 > 0
    )
    update submissions set summary = jsonb_set(summary::jsonb, '{doubt}', '"copied"')::json
    where summary->>'doubt' is null and id in (
      select id from earning where hash in (select hash from earning group by hash having count(distinct user_id) > 1))
    returning user_id as "user"`.execute(db)
  for (const { user } of rows) await standingsChanged(school, db, { classId, lesson, user })
}
