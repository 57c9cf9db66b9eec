import { sql } from 'kysely'
import type { GroupLesson } from '../../contract/school-scheme.ts'
import type { Db } from '../database/tables.ts'
import { loadClassPolicies } from '../grades/class-policies.ts'
import { hasPassedDeadline } from '../grades/release.ts'
import type { School } from '../school.ts'
import { dropCopy } from './copies.ts'

/** [SC153] The group lessons in which a change of groups could move work, or which have kept their groups. */
export async function listGroupLessons(school: School, db: Db, classId: string): Promise<GroupLesson[]> {
  const has = (table: string) =>
    sql<boolean>`exists (select from ${sql.id(table)} where (class_id, lesson) = (one.class_id, one.lesson))`
  const rows = await db
    .selectFrom('group_lessons as one')
    .select(['lesson', has('kept_lessons').as('isKept'), has('submissions').as('hasHandIns')])
    .where('class_id', '=', classId)
    .execute()
  const policyFor = await loadClassPolicies(db, classId)
  return [...school.syllabus.values()].flatMap((entry) => {
    const { isKept = false, hasHandIns = false } = rows.find(({ lesson }) => lesson === entry.id) ?? {}
    if (!isKept && !hasHandIns) return []
    const { due } = policyFor(entry)
    const isOver = entry.isRetired || (due !== null && hasPassedDeadline(due, school.now()))
    return [{ lesson: entry.id, title: entry.title, isKept, isOver }]
  })
}

/** From now on, the lesson has the groups that the class has at this moment. `db` is a transaction. */
export async function keepGroups(db: Db, class_id: string, lesson: string): Promise<void> {
  // Undoing somebody's removal may have brought back a row from an earlier time.
  await db.deleteFrom('lesson_groups').where('class_id', '=', class_id).where('lesson', '=', lesson).execute()
  await db.insertInto('kept_lessons').values({ class_id, lesson }).execute()
  await sql`insert into lesson_groups (class_id, user_id, lesson, group_name)
    select class_id, user_id, ${lesson}, group_name from members
    where class_id = ${class_id} and role = 'learner' and group_name is not null`.execute(db)
}

/** The lesson follows the class's groups again, and so does the work that release 1.1 had copied. `db` is a transaction. */
export async function releaseGroups(db: Db, class_id: string, lesson: string): Promise<void> {
  const isInLesson = sql<boolean>`class_id = ${class_id} and lesson = ${lesson}`
  for (const table of ['kept_lessons', 'lesson_groups'] as const) await db.deleteFrom(table).where(isInLesson).execute()
  const learners = sql`(select user_id from members join users on id = user_id
    where class_id = ${class_id} and role = 'learner' and deleted_at is null)`
  // A copy stays if its owner or its sender has left, since no group could bring that work back.
  const { rows } = await sql<{ id: string; copy_of: string }>`
    select id, copy_of from submissions where ${isInLesson} and is_legacy and user_id in ${learners} and copy_of in (
      select id from submissions where ${isInLesson} and copy_of is null and (user_id in ${learners} or left_to is not null)
    ) order by id`.execute(db)
  for (const { id, copy_of } of rows) {
    // Release 1.1 marked only the copies that counted, so the original may have gone without.
    await sql`update marks set submission_id = ${copy_of} where submission_id = ${id}
      and not exists (select from marks where submission_id = ${copy_of})`.execute(db)
    await dropCopy(db, id)
  }
  await db
    .updateTable('submissions')
    .set({ is_legacy: false })
    .where(isInLesson)
    .where('is_legacy', '=', true)
    .execute()
}

/**
 * [SC154] Whoever returns by an undo of `action` gets their place in the lessons that have kept their groups since they
 * left. Otherwise, they and their partners would lose each other's work. `db` is the undo's transaction.
 */
export const seatReturners = (db: Db, classId: string, action: string): Promise<unknown> =>
  sql`insert into lesson_groups (class_id, user_id, lesson, group_name)
    select class_id, user_id, kept.lesson, group_name
    from action_rows leaving join members using (user_id) join kept_lessons kept using (class_id)
    where action_id = ${action} and table_name = 'members' and (after is null or before ->> 'role' = 'learner')
      and class_id = ${classId} and before ->> 'class_id' = class_id::text and role = 'learner' and group_name is not null
      and exists (
        select from action_rows later
        where later.id > leaving.id and later.table_name = 'kept_lessons' and later.lesson = kept.lesson
          and later.after ->> 'class_id' = kept.class_id::text
      )
    on conflict do nothing`.execute(db)
