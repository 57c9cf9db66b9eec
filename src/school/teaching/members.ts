import { sql } from 'kysely'
import * as z from 'zod/mini'
import type { Roster } from '../../contract/school-teach.ts'
import { newRecoveryCodes } from '../accounts/recovery-codes.ts'
import { action } from '../actions/action.ts'
import type { Db } from '../database/tables.ts'
import { leaveGroups } from '../groups/leave.ts'
import { requireUuid, notFound, HttpError, route, type Caller } from '../http/route.ts'
import { describeFormerLearners } from './former-learners.ts'
import { requireLearnerParam } from './path-params.ts'
import { listClassMembers, unenrol } from '../classes/learners.ts'
import { listNameClaims, listUnjoinedEntries } from '../classes/roster.ts'
import { loadClassSettings } from '../classes/settings.ts'
import { learnersChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'

/** [SC20] The people in a class. */
export const MEMBER_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/members',
    access: 'staff',
    async handle({ school, inClass: { id } }): Promise<Roster> {
      const { db, now } = school
      const [settings, members] = [await loadClassSettings(db, id), await listClassMembers(db, id)]
      const links = await db
        .selectFrom('invitations')
        .select('role')
        .where('class_id', '=', id)
        .where('expires_at', '>', new Date(now()))
        .where(sql<boolean>`uses_left is distinct from 0`)
        .execute()
      return {
        ...settings,
        invitations: links.length,
        members: members.map(({ gradesRevision: _grades, runsRevision: _runs, ...member }) => member),
        notJoined: await listUnjoinedEntries(db, id),
        claims: await listNameClaims(db, id),
        former: await describeFormerLearners(school, id),
      }
    },
  }),
  action({
    method: 'DELETE',
    path: '/api/classes/:class/members/:user',
    access: 'instructor',
    what: 'removal of a member',
    async act({ school, inClass, caller, params }, db) {
      const user = requireUuid(params['user'], 'member')
      await leaveGroups(school, db, inClass.id, user)
      const role = await unenrol(db, inClass.id, user, school.now())
      if (role === undefined) throw notFound('member')
      if (role === 'instructor' && !caller.isOwner)
        throw new HttpError(403, 'Only the school’s owner can remove an instructor.')
      const event = { class_id: inClass.id, user_id: user, author_id: caller.id, text: 'Removed from the class.' }
      await recordEvents(db, school.now(), [{ ...event, kind: 'member' }])
      await learnersChanged(school, db, inClass.id)
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/members/:user/role',
    access: 'instructor',
    body: z.object({ role: z.enum(['learner', 'assistant', 'instructor']) }),
    what: 'change of a role',
    async act({ school, inClass, caller, params, body: { role } }, db) {
      const member = { class_id: inClass.id, user_id: requireUuid(params['user'], 'member') }
      const own = db
        .selectFrom('members')
        .select('role')
        .where((is) => is.and(member))
      const present = (await own.forUpdate().executeTakeFirst())?.role
      if (present === undefined) throw notFound('member')
      if (present === role) return
      if (present === 'instructor' && !caller.isOwner)
        throw new HttpError(403, 'Only the school’s owner can change an instructor’s role.')
      await leaveGroups(school, db, member.class_id, member.user_id)
      await db
        .updateTable('members')
        .set({ role })
        .where((is) => is.and(member))
        .execute()
      const text = `The role went from ${present} to ${role}.`
      await recordEvents(db, school.now(), [{ ...member, kind: 'member', text, author_id: caller.id }])
      await learnersChanged(school, db, inClass.id)
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/members/:user/recovery-code',
    access: 'instructor',
    worksWhenArchived: true,
    async handle(call) {
      const { school, inClass, caller } = call
      const { id } = await requireLearnerParam(call)
      const [code] = await school.db.transaction().execute(async (db) => {
        await refuseWiderAccess(db, id, inClass.id, caller)
        // A lost device may be in other hands. And nobody can use the code without the learner noticing.
        for (const table of ['sessions', 'passkeys', 'passwords', 'oidc_identities'] as const)
          await db.deleteFrom(table).where('user_id', '=', id).execute()
        const event = { class_id: inClass.id, user_id: id, author_id: caller.id, text: 'A recovery code was issued.' }
        await recordEvents(db, school.now(), [{ ...event, kind: 'member' }])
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
    throw new HttpError(409, 'This is a staff account, so nobody else can recover it. Invite them to create a new one.')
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
