import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import { refuseWhileSitting } from '../sections/running-sittings.ts'
import { hasColumn, listRecordedTables } from './catalogue.ts'

/** These are not a learner's work, nor decisions about it. */
const NOT_RECORDS = ['members', 'former_learners', 'roster_entries', 'class_events', 'seen_grades']

async function countRecords(db: Db, classId: string, user: string): Promise<number> {
  const counts = (await listRecordedTables(db))
    .filter((table) => hasColumn(table, 'class_id') && hasColumn(table, 'user_id') && !NOT_RECORDS.includes(table.name))
    .map(
      ({ name }) => sql`(select count(*) from ${sql.id(name)} where class_id = ${classId} and user_id = ${user}
        and ${name === 'defence_sittings' ? sql`begun_at is not null` : sql`true`})`,
    )
  counts.push(sql`(select count(*) from marks
    where submission_id in (select id from submissions where class_id = ${classId} and user_id = ${user}))`)
  const { rows } = await sql<{ count: number }>`select (${sql.join(counts, sql` + `)})::integer as count`.execute(db)
  return rows[0]!.count
}

/** Notes how many records a class has of each person whom the action has brought into it, or whose work it has. */
export async function recordArrivals(db: Db, action: string): Promise<void> {
  const { rows } = await sql<{ in_class: string; user_id: string }>`
    select distinct in_class, user_id from action_rows join action_learners using (action_id, user_id)
    where action_id = ${action} and in_class::text = after ->> 'class_id'
      and (before is null and table_name = 'members' or before ->> 'class_id' <> after ->> 'class_id')`.execute(db)
  for (const one of rows)
    await db
      .updateTable('action_learners')
      .set({ records: await countRecords(db, one.in_class, one.user_id) })
      .where((is) => is.and({ ...one, action_id: action }))
      .execute()
}

/** [SC148] Taking somebody out of a class again would leave behind whatever it has recorded of them since they came. */
export async function refuseIfActiveSince(db: Db, action: string, classIds: readonly string[]): Promise<void> {
  const arrivals = await db
    .selectFrom('action_learners')
    .innerJoin('users', 'users.id', 'user_id')
    .select(['user_id', 'in_class', 'records', 'name'])
    .where('action_id', '=', action)
    .where('records', 'is not', null)
    .execute()
  for (const { user_id, in_class, records, name } of arrivals) {
    if ((await countRecords(db, in_class, user_id)) > records!)
      throw new HttpError(
        409,
        `${name} now has work or grades in the class, which undoing this action would hide. ` +
          `${classIds.length > 1 ? 'Move them back' : 'Remove them'} under People instead.`,
      )
    await refuseWhileSitting(db, user_id, classIds)
  }
}
