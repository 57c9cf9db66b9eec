import { sql } from 'kysely'
import { lockLearners } from '../actions/scope.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { factsChanged } from '../grades/changes.ts'
import type { School } from '../school.ts'
import { copyHandIns, dropCopy } from './copies.ts'
import { findHolders } from './holders.ts'
import type { GroupTables } from './tables.ts'

/**
 * [SC154] Call this in the transaction `db`, before somebody stops being a learner of a class. What they have sent stays
 * with their group, and they take a personal copy of all that it has handed in so far. No grade changes. Returns the
 * name of the group that they were in.
 */
export async function leaveGroups(school: School, db: Db, class_id: string, user_id: string): Promise<string | null> {
  const isOwn = sql<boolean>`class_id = ${class_id} and user_id = ${user_id}`
  await lockAccount(db, user_id)
  await lockLearners(db, { classIds: [class_id] })
  for (const membership of await db.selectFrom('group_members').selectAll().where(isOwn).execute())
    await leaveGroup(school, db, membership)
  // Correcting the groups of an old lesson must not reach somebody who has left.
  await sql`update submissions set is_legacy = false, copy_of = coalesce(copy_of, id),
    sender_id = case when copy_of is null then user_id else sender_id end where ${isOwn} and is_legacy`.execute(db)
  const member = await db.selectFrom('members').select('group_name').where(isOwn).executeTakeFirst()
  await db.deleteFrom('lesson_groups').where(isOwn).execute()
  await db.updateTable('members').set({ group_name: null }).where(isOwn).execute()
  await factsChanged(db, { classId: class_id, user: user_id })
  return member?.group_name ?? null
}

async function leaveGroup(school: School, db: Db, membership: GroupTables['group_members']): Promise<void> {
  const { class_id, lesson, user_id, group_name } = membership
  const cell = { class_id, lesson, user_id }
  const held = await db
    .selectFrom('held_submissions')
    .select(['id', 'copy_of'])
    .where((is) => is.and(cell))
    .execute()
  const shared: string[] = []
  for (const { id, copy_of } of held) {
    if (copy_of !== null) continue
    const one = db.updateTable('submissions').where('id', '=', id)
    if ((await findHolders(db, id)).users.length > 1) {
      shared.push(id)
      await one.where('user_id', '=', user_id).set({ user_id: null, sender_id: user_id, left_to: group_name }).execute()
    } else {
      // The last member takes the original.
      await one.set({ user_id, copy_of: id, sender_id: sql`coalesce(user_id, sender_id)`, left_to: null }).execute()
    }
  }
  if (shared.length === 0) return
  // Whoever has left before, and returned, still has the copies of that time.
  for (const { id, copy_of } of held) if (copy_of !== null && shared.includes(copy_of)) await dropCopy(db, id)
  await copyHandIns(school, db, cell, shared)
}
