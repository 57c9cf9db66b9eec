import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'
import { cachedFacts } from '../grades/class-grades.ts'
import { selectPartners } from '../groups/partners.ts'

/** Whose grades an action can change: those of some `users` in these classes, or else everybody's. */
export interface Scope {
  classIds: readonly string[]
  users?: readonly string[] | undefined
}

const selectMembers = (db: Db, { classIds, users }: Scope) =>
  db
    .selectFrom('members')
    .where('members.class_id', 'in', classIds)
    .$if(users !== undefined, (all) => all.where(sql<boolean>`members.user_id = any(${users}::uuid[])`))

/** Adds the others in their groups. */
export async function withPartners(db: Db, scope: Scope): Promise<Scope> {
  if (scope.users === undefined) return scope
  const users = new Set(scope.users)
  for (const classId of scope.classIds) {
    const { rows } = await selectPartners(classId, sql`select unnest(${scope.users}::uuid[])`).execute(db)
    for (const { user_id } of rows) users.add(user_id)
  }
  return { ...scope, users: [...users] }
}

/** Call it before the transaction, so that other requests get their turns, and the next preview finds the facts too. */
export async function warmFacts(db: Db, classId: string): Promise<void> {
  const learners = await selectMembers(db, { classIds: [classId] })
    .select(['user_id', 'grades_revision'])
    .where('role', '=', 'learner')
    .execute()
  const revisions = learners.map(({ user_id, grades_revision }) => [user_id, grades_revision] as const)
  await cachedFacts.get(db, classId, revisions)
}

/**
 * Makes hand-ins and results wait for the transaction `db`, so that none is taken for an effect of its action. Accounts
 * come first, as in a hand-in.
 */
export async function lockLearners(db: Db, scope: Scope): Promise<void> {
  const members = selectMembers(db, scope).select('user_id')
  const accounts = db.selectFrom('users').select('id').where('id', 'in', members).orderBy('id').forKeyShare()
  for (const rows of [accounts, members.orderBy('user_id').forNoKeyUpdate()])
    await sql`select count(*) from ${rows} locked`.execute(db)
}

/** Notes whose rows or revision the action has changed. `db` is its transaction. */
export const recordLearners = (db: Db, action: string, { classIds }: Scope): Promise<unknown> =>
  sql`insert into action_learners (action_id, user_id, in_class)
    select ${action}::uuid, user_id, class_id from members
    where class_id = any(${classIds}::uuid[])
      and (xmin = pg_current_xact_id()::xid or user_id in (select user_id from action_rows where action_id = ${action}))`.execute(
    db,
  )

/** Whom a recorded action concerns; undefined if it has changed something that is nobody's own, such as a rule. */
export async function findConcerned(db: Db, action: string): Promise<string[] | undefined> {
  const { rows } = await sql<{ user_id: string | null }>`
    select user_id from action_rows where action_id = ${action}
    union select user_id from action_learners where action_id = ${action}`.execute(db)
  const users = rows.map(({ user_id }) => user_id)
  return users.every((user) => user !== null) ? users : undefined
}
