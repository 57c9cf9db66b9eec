import { sql } from 'kysely'
import type { Roster } from '../../contract/school-teach.ts'
import { newRecoveryCodes } from '../accounts/recovery-codes.ts'
import type { Db } from '../database/tables.ts'
import { idIn, notFound, HttpError, route, type Caller } from '../http/route.ts'
import { byName, learnerIn } from './lookup.ts'

/** [SC20] The people in a class. */
export const MEMBER_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/members',
    access: 'instructor',
    async handle({ school: { db, now }, inClass: { id } }): Promise<Roster> {
      const { name, is_open } = await db
        .selectFrom('classes')
        .selectAll()
        .where('id', '=', id)
        .executeTakeFirstOrThrow()
      const members = await db
        .selectFrom('members')
        .innerJoin('users', 'users.id', 'user_id')
        .select(['users.id', 'name', 'role', 'joined_at'])
        .where('class_id', '=', id)
        .execute()
      const links = await db
        .selectFrom('invitations')
        .select('role')
        .where('class_id', '=', id)
        .where('expires_at', '>', new Date(now()))
        .where(sql<boolean>`uses_left is distinct from 0`)
        .execute()
      return {
        name,
        isOpen: is_open,
        invitations: links.length,
        members: members.map(({ joined_at, ...one }) => ({ ...one, joined: joined_at.getTime() })).sort(byName),
      }
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/classes/:class/members/:user',
    access: 'instructor',
    handle: ({ school, inClass, caller, params }) =>
      school.db.transaction().execute(async (db) => {
        const user = idIn(params['user'], 'member')
        const from = (table: 'members' | 'check_runs') =>
          db.deleteFrom(table).where('class_id', '=', inClass.id).where('user_id', '=', user)
        const removed = await from('members').returning('role').executeTakeFirst()
        if (removed === undefined) throw notFound('member')
        if (removed.role === 'instructor' && !caller.isOwner)
          throw new HttpError(403, 'Only the school’s owner can remove an instructor.')
        await from('check_runs').execute()
      }),
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/members/:user/recovery-code',
    access: 'instructor',
    async handle(call) {
      const { school, inClass, caller } = call
      const { id } = await learnerIn(call)
      const [code] = await school.db.transaction().execute(async (db) => {
        await refuseWiderAccess(db, id, inClass.id, caller)
        // A lost device may be in other hands. And nobody can use the code without the learner noticing.
        for (const table of ['sessions', 'passkeys'] as const)
          await db.deleteFrom(table).where('user_id', '=', id).execute()
        return newRecoveryCodes(db, id, 1)
      })
      school.log.warn({ user: caller.id, learner: id }, 'an instructor issued a recovery code')
      return { code }
    },
  }),
]

/** [SC21] Whoever issues a code can use it, so the account must reach nothing that they could not reach before. */
async function refuseWiderAccess(db: Db, user: string, classId: string, caller: Caller): Promise<void> {
  const account = db.selectFrom('users').select('is_owner').where('id', '=', user).forUpdate()
  const { is_owner } = await account.executeTakeFirstOrThrow()
  const roles = await db.selectFrom('members').select('role').where('user_id', '=', user).execute()
  if (is_owner || roles.some(({ role }) => role !== 'learner'))
    throw new HttpError(409, 'This account also teaches, so nobody else can recover it. Invite them to make a new one.')
  if (caller.isOwner) return
  // The work for a class stays with the account after it has left that class.
  for (const table of ['members', 'submissions', 'sittings', 'decisions', 'badges'] as const) {
    const elsewhere = db
      .selectFrom(table)
      .select('class_id')
      .where('user_id', '=', user)
      .where('class_id', '!=', classId)
    if (await elsewhere.limit(1).executeTakeFirst())
      throw new HttpError(409, 'This learner is or was in another class too. Ask the school’s owner for the code.')
  }
}
