import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'

export interface Holders {
  classId: string
  lesson: string
  users: string[]
}

/** [SC120] Those for whom a submission counts: `held_submissions`, seen from the other side. */
export async function findHolders(db: Db, submission: string): Promise<Holders> {
  const { class_id, lesson, user_id, left_to, copy_of, is_legacy } = await db
    .selectFrom('submissions')
    .select(['class_id', 'lesson', 'user_id', 'left_to', 'copy_of', 'is_legacy'])
    .where('id', '=', submission)
    .executeTakeFirstOrThrow()
  const memberships = db.selectFrom('group_members').where((is) => is.and({ class_id, lesson }))
  const group = left_to ?? memberships.select('group_name').where('user_id', '=', user_id)
  const members =
    copy_of !== null || is_legacy ? [] : await memberships.select('user_id').where('group_name', '=', group).execute()
  const users = new Set([user_id, ...members.map((one) => one.user_id)])
  return { classId: class_id, lesson, users: [...users].filter((id) => id !== null) }
}

/** The names of the others in somebody's group, by lesson. */
export async function listPartners(db: Db, classId: string, user: string): Promise<(lesson: string) => string[]> {
  const { rows } = await sql<{ lesson: string; name: string }>`
    select own.lesson, name from group_members own, lateral (
      select user_id from group_members
      where (class_id, lesson, group_name) = (own.class_id, own.lesson, own.group_name) offset 0
    ) other join users on users.id = other.user_id
    where own.class_id = ${classId} and own.user_id = ${user} and other.user_id <> own.user_id
    order by name`.execute(db)
  return (lesson) => rows.filter((one) => one.lesson === lesson).map(({ name }) => name)
}

/** The same for a hand-in and for every personal copy of it. */
export const originalId = (table = 'submissions') =>
  sql<string>`coalesce(${sql.id(table)}.copy_of, ${sql.id(table)}.id)`

/** The ids of a submission, and of all others that are the same hand-in of a group. */
export const selectSameHandIn = (db: Db, submission: string) => {
  const original = db.selectFrom('submissions').select(originalId().as('id')).where('id', '=', submission)
  return db
    .selectFrom('submissions')
    .select('id')
    .where((is) => is('id', '=', original).or('copy_of', '=', original))
}

/** Returns a function that gives the original of a personal copy in a lesson, and any other id as it is. */
export async function loadOriginals(db: Db, class_id: string, lesson: string): Promise<(id: string) => string> {
  const copies = await db
    .selectFrom('submissions')
    .select(['id', 'copy_of'])
    .where((is) => is.and({ class_id, lesson }))
    .where('copy_of', 'is not', null)
    .execute()
  const originals = new Map(copies.map(({ id, copy_of }) => [id, copy_of]))
  return (id) => originals.get(id) ?? id
}
