import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import * as z from 'zod/mini'
import type { DeletedAccount, KeptRecords } from '../../contract/school.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { learnersChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { leaveGroups } from '../groups/leave.ts'
import { requireUuid, notFound, HttpError, route } from '../http/route.ts'
import type { Jobs } from '../pg-boss.ts'
import type { School } from '../school.ts'
import { personalTables } from './personal-data.ts'

/** [SC17] What a class keeps of a deleted account, and what connects it to its person. Every other table is erased. */
const KEPT = new Set([
  'submissions',
  'sittings',
  'sitting_actions',
  'reopenings',
  'defence_sittings',
  'decisions',
  'grade_questions',
  'class_events',
  'badges',
  'members',
  'former_learners',
  'roster_entries',
  'oidc_identities',
  'lti_identities',
  'lti_scores',
  'action_rows',
  'action_learners',
])

/** The classes whose grades rest on something that this user has handed in, or that was decided about or by them. */
async function classesKeeping(db: Db, user: string): Promise<{ id: string; name: string }[]> {
  const { rows } = await sql<{ id: string; name: string }>`
    select id, name from classes where id in (
      select class_id from held_submissions where user_id = ${user}
      union select class_id from sittings where user_id = ${user}
      union select class_id from decisions where user_id = ${user} or author_id = ${user}
      union select class_id from marks where author_id = ${user}
      union select class_id from policies where author_id = ${user}
      union select class_id from regrades where author_id = ${user}
      union select class_id from lesson_editions where author_id = ${user} and number is not null
    ) order by created_at, name`.execute(db)
  return rows
}

async function refuseLastOwner(db: Db, user: string): Promise<void> {
  // The lock keeps two owners from leaving at the same moment.
  const owners = await db
    .selectFrom('users')
    .select('id')
    .where('is_owner', '=', true)
    .orderBy('id')
    .forUpdate()
    .execute()
  if (owners.length === 1 && owners[0]!.id === user)
    throw new HttpError(409, 'You are the school’s only owner. Add another owner before deleting your account.')
}

/** `db` is a transaction. The other tables follow by `on delete cascade`. */
async function erase(school: School, db: Db, user: string): Promise<void> {
  const classes = await db.deleteFrom('members').where('user_id', '=', user).returning('class_id').execute()
  // A former partner's defence of this work has to stay.
  await sql`update submissions one set user_id = null, is_legacy = false where user_id = ${user} and exists (
    select from defence_sittings where work_id = one.id and user_id <> ${user} and begun_at is not null)`.execute(db)
  // A challenge may precede its account, so it has no foreign key.
  await db.deleteFrom('challenges').where('user_id', '=', user).execute()
  await db.deleteFrom('users').where('id', '=', user).execute()
  for (const { class_id } of classes) await learnersChanged(school, db, class_id)
}

/** [SC17] `db` is a transaction. */
async function deleteAccount(school: School, db: Db, user: string): Promise<void> {
  await refuseLastOwner(db, user)
  // Nothing can be handed in from here on.
  await lockAccount(db, user)
  const joined = db.selectFrom('members').select('class_id').where('user_id', '=', user).orderBy('class_id')
  for (const { class_id } of await joined.execute()) await leaveGroups(school, db, class_id, user)
  // [SC108] What they have published is the class's.
  await db.deleteFrom('lesson_editions').where('author_id', '=', user).where('number', 'is', null).execute()
  const keeping = (await classesKeeping(db, user)).map(({ id }) => id)
  const isElsewhere = sql<boolean>`user_id = ${user} and class_id <> all(${keeping}::uuid[])`
  await db.deleteFrom('roster_entries').where(isElsewhere).where('is_from_platform', '=', true).execute()
  // The roster is the instructor's list, so the place stays, and is free again.
  await db.updateTable('roster_entries').set({ user_id: null }).where(isElsewhere).execute()
  if (keeping.length === 0) return erase(school, db, user)
  for (const { name } of await personalTables(db))
    if (!KEPT.has(name)) await sql`delete from ${sql.id(name)} where user_id = ${user}`.execute(db)
  await db.deleteFrom('defence_sittings').where('user_id', '=', user).where('begun_at', 'is', null).execute()
  // [SC151] No undo may bring back what is erased here.
  await sql`delete from action_rows using actions where actions.id = action_id and user_id = ${user}
    and (table_name <> all(${[...KEPT]}::text[]) or not array[class_id, other_class_id] && ${keeping}::uuid[])`.execute(
    db,
  )
  await db.deleteFrom('class_events').where(isElsewhere).execute()
  await db.deleteFrom('members').where(isElsewhere).execute()
  await db.deleteFrom('former_learners').where(isElsewhere).execute()
  await db.deleteFrom('members').where('user_id', '=', user).where('role', '!=', 'learner').execute()
  await db
    .updateTable('members')
    .set({ runs_revision: sql`gen_random_uuid()` })
    .where('user_id', '=', user)
    .execute()
  await db.updateTable('badges').set({ token: null, path: null }).where('user_id', '=', user).execute()
  await db
    .updateTable('users')
    .set({ deleted_at: new Date(school.now()), is_owner: false })
    .where('id', '=', user)
    .execute()
  const event = { user_id: user, author_id: user, kind: 'member', text: 'Deleted their account.' } as const
  await recordEvents(
    db,
    school.now(),
    keeping.map((class_id) => ({ ...event, class_id })),
  )
}

/** Undefined if there is no such account. `db` is a transaction, in which this locks it. */
async function isDeleted(db: Db, user: string): Promise<boolean | undefined> {
  const found = await db.selectFrom('users').select('deleted_at').where('id', '=', user).forUpdate().executeTakeFirst()
  return found && found.deleted_at !== null
}

/** Erases what classes have kept of a deleted account. `db` is a transaction. */
async function eraseRecords(school: School, db: Db, user: string, author_id: string | null): Promise<void> {
  const event = { author_id, kind: 'class', text: 'The records of a deleted account were erased.' } as const
  const classes = await classesKeeping(db, user)
  await recordEvents(
    db,
    school.now(),
    classes.map(({ id }) => ({ ...event, class_id: id })),
  )
  await erase(school, db, user)
}

/** Returns false if the school knows of it already. */
async function noteDeletion({ now }: School, db: Db, { id, account, isErasure }: Jobs['deletion']): Promise<boolean> {
  const added = db.insertInto('deletions').values({ id, account, is_erasure: isErasure, at: new Date(now()) })
  return (
    (await added
      .onConflict((known) => known.doNothing())
      .returning('id')
      .executeTakeFirst()) !== undefined
  )
}

/** [SC139] Carries out a deletion that came after the backup from which the school was restored. Returns whether it had to. */
export const repeatDeletion = (school: School, deletion: Jobs['deletion']): Promise<boolean> =>
  school.db.transaction().execute(async (db) => {
    const { account, isErasure } = deletion
    if (!(await noteDeletion(school, db, deletion)) || (await isDeleted(db, account)) === undefined) return false
    // They were not the only owner when they left, and a school without one offers a link that makes one.
    await db.updateTable('users').set({ is_owner: false }).where('id', '=', account).execute()
    if (!(await isDeleted(db, account))) await deleteAccount(school, db, account)
    if (isErasure && (await isDeleted(db, account))) await eraseRecords(school, db, account, null)
    return true
  })

const namesOf = (classes: readonly { name: string }[]): string[] => classes.map(({ name }) => name)

export const DELETION_ROUTES = [
  route({
    method: 'GET',
    path: '/api/account/deletion',
    access: 'signed-in',
    handle: async ({ school, caller }): Promise<KeptRecords> => ({
      classes: namesOf(await classesKeeping(school.db, caller.id)),
    }),
  }),
  route({
    method: 'POST',
    path: '/api/account/deletion',
    access: 'signed-in',
    needsFreshSignIn: true,
    body: z.object({ name: z.string() }),
    async handle({ school, caller, body }) {
      const plain = (name: string): string => name.normalize().replace(/\s+/g, ' ').trim()
      if (plain(body.name) !== plain(caller.name))
        throw new HttpError(422, `Nothing was deleted. To confirm, type your name exactly: “${caller.name}”.`)
      await school.db.transaction().execute(async (db) => {
        await deleteAccount(school, db, caller.id)
        await noteDeletion(school, db, { id: randomUUID(), account: caller.id, isErasure: false })
      })
    },
  }),
  route({
    method: 'GET',
    path: '/api/deleted-accounts',
    access: 'owner',
    async handle({ school: { db } }): Promise<DeletedAccount[]> {
      const all = db.selectFrom('users').select(['id', 'name', 'deleted_at']).where('deleted_at', 'is not', null)
      const accounts: DeletedAccount[] = []
      for (const { id, name, deleted_at } of await all.orderBy('deleted_at', 'desc').execute())
        accounts.push({ id, name, deleted: deleted_at!.getTime(), classes: namesOf(await classesKeeping(db, id)) })
      return accounts
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/deleted-accounts/:user',
    access: 'owner',
    handle: ({ school, caller, params }) =>
      school.db.transaction().execute(async (db) => {
        const user = requireUuid(params['user'], 'deleted account')
        if (!(await isDeleted(db, user))) throw notFound('deleted account')
        await eraseRecords(school, db, user, caller.id)
        await noteDeletion(school, db, { id: randomUUID(), account: user, isErasure: true })
      }),
  }),
]
