import { sql } from 'kysely'
import { TOTAL } from '../../contract/school-lti.ts'
import type { Db } from '../database/tables.ts'
import { learnersChanged } from '../grades/changes.ts'
import { seatReturners } from '../groups/lessons.ts'
import { selectGroupsReachedBy, selectPartners } from '../groups/partners.ts'
import { lessonsChanged, schoolOfClass } from '../lessons/class-view.ts'
import { queueScores } from '../lti/score-queue.ts'
import type { School } from '../school.ts'

/** The subjects of an action's changes. */
type Subjects = { table_name: string; user_id: string | null; lesson: string | null }[]

const has = (subjects: Subjects, ...tables: string[]): boolean =>
  subjects.some(({ table_name }) => tables.includes(table_name))

/** Nothing is drawn for, or sent about, somebody who has left the class. */
async function discardLeftovers(db: Db, classId: string, users: readonly string[]): Promise<void> {
  const hasLeft = sql`(user_id = any(${users}::uuid[])
    and user_id not in (select user_id from members where class_id = ${classId}))`
  await sql`delete from defence_sittings where class_id = ${classId} and begun_at is null and (${hasLeft}
    or lesson not in (select lesson from defences where class_id = ${classId})
    or (select class_id from submissions where id = work_id) <> class_id)`.execute(db)
  const isOld = sql<boolean>`${hasLeft} and column_id in (select id from lti_columns where class_id = ${classId})`
  await db.deleteFrom('lti_scores').where(isOld).where('state', '!=', 'sent').execute()
  await db.updateTable('lti_scores').set({ resend_at: null }).where(isOld).execute()
}

/** `users`: everybody whose facts may have changed. */
async function queueAffectedScores(school: School, db: Db, classId: string, subjects: Subjects, users: string[]) {
  const columns = db.selectFrom('lti_columns').select('id').where('class_id', '=', classId)
  if (!(await columns.limit(1).executeTakeFirst())) return
  const lessons = new Set(subjects.map(({ lesson }) => lesson))
  const isOfClass = users.length === 0 || subjects.some(({ user_id }) => user_id === null)
  if (isOfClass) for (const lesson of lessons) await queueScores(school, db, { classId, lesson: lesson ?? TOTAL })
  // A member's group reaches lessons that the action does not name.
  if (!isOfClass || has(subjects, 'members')) {
    const [only] = lessons.size === 1 ? lessons : []
    for (const user of users) await queueScores(school, db, { classId, user, ...(only && { lesson: only }) })
  }
  if (has(subjects, 'members', 'users', 'roster_entries')) await learnersChanged(school, db, classId)
}

/** [SC150] Renews whatever follows from the rows of an action that the transaction `db` has just taken back. */
export async function followUndo(school: School, db: Db, action: string, classIds: readonly string[]): Promise<void> {
  const all = db.selectFrom('action_rows').select(['table_name', 'user_id', 'lesson']).distinct()
  const subjects = await all.where('action_id', '=', action).execute()
  const named = subjects.flatMap(({ user_id }) => user_id ?? [])
  for (const classId of classIds) {
    if (has(subjects, 'class_lessons', 'defences')) await lessonsChanged(db, classId)
    await seatReturners(db, classId, action)
    // Whoever has joined a group since shares its work and its marks.
    const { rows } = await sql<{ user_id: string }>`
      with concerned as (
        select unnest(${named}::uuid[]) as user_id union select user_id from action_learners where action_id = ${action}
      )
      update members set grades_revision = gen_random_uuid(), runs_revision = gen_random_uuid()
      where class_id = ${classId} and user_id in (
        select user_id from concerned
        union ${selectPartners(classId, sql`select user_id from concerned`)}
        union ${selectGroupsReachedBy(classId, action)}
      )
      returning user_id`.execute(db)
    await discardLeftovers(db, classId, named)
    const users = rows.map(({ user_id }) => user_id)
    await queueAffectedScores(await schoolOfClass(school, classId, db), db, classId, subjects, users)
  }
}
