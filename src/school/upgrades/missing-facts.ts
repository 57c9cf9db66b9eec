import { sql } from 'kysely'
import type { Syllabus } from '../course/syllabus.ts'
import type { Db } from '../database/tables.ts'
import { toResultColumns } from '../grades/result-summary.ts'

/** [SC61] Fills in what release 0.1 did not record. Each function touches only the rows that still lack it. */

/** A migration cannot do this: PostgreSQL refuses to read JSON that has a NUL. */
export async function summariseResults(database: Db): Promise<void> {
  for (let found = 1; found > 0;)
    found = await database.transaction().execute(async (db) => {
      const old = db.selectFrom('submissions').where('key', 'is not', null).where('summary', 'is', null)
      const rows = await old.select(['id', 'key', 'grade']).orderBy('id').limit(200).forUpdate().execute()
      for (const { id, key, grade } of rows) {
        const { summary, failed } = toResultColumns(key!, grade!, { checks: '' })
        await db.updateTable('submissions').set({ summary, failed }).where('id', '=', id).execute()
      }
      return rows.length
    })
}

/**
 * A result that has the lesson's maximum is taken to be from its present checks, so that a later change of those asks
 * for a regrade.
 */
export async function noteChecksOfResults(db: Db, syllabus: Syllabus): Promise<void> {
  for (const { id, checks, pointsMax } of syllabus.values())
    await sql`
      update submissions set summary = jsonb_set(summary::jsonb, '{checks}', to_jsonb(${checks}::text))::json
      where lesson = ${id} and summary->>'checks' = '' and (summary->>'pointsMax')::float8 = ${pointsMax}`.execute(db)
  await sql`update members set grades_revision = gen_random_uuid()`.execute(db)
}

/** Points that were given by hand count out of the first maximum that is proved, which may be at a later start. */
export async function noteMaximaOfDecisions(db: Db, syllabus: Syllabus): Promise<void> {
  const proved = [...syllabus.values()].filter(({ digest }) => digest !== '')
  await sql`
    with noted as (
      update decisions set points_max = proved.maximum
      from unnest(${proved.map(({ id }) => id)}::text[], ${proved.map(({ pointsMax }) => pointsMax)}::float8[])
        as proved (lesson, maximum)
      where decisions.lesson = proved.lesson and points_max is null
      returning user_id
    )
    update members set grades_revision = gen_random_uuid() where user_id in (select user_id from noted)`.execute(db)
}
