import { sql } from 'kysely'
import * as z from 'zod/mini'
import type { Invitation, Role } from '../../contract/school.ts'
import type { Db } from '../database/tables.ts'
import { leaveGroups } from '../groups/leave.ts'
import { HttpError } from '../http/route.ts'
import { DAY } from '../limits.ts'
import type { School } from '../school.ts'
import { hashOf, newSecret } from '../secrets.ts'
import { learnersChanged } from '../grades/changes.ts'
import { resolveRosterEntry, claimRosterEntry, type Joiner } from './admission.ts'
import { admitsNobody } from './archive.ts'
import { formerAccommodation } from './former-learners.ts'

/** The secret in an invitation's link, or the id of a class with open enrolment. */
export const codeField = z.string().check(z.maxLength(100))

/** A link for learners serves a whole class. One that gives more rights works only once. */
const TERMS = {
  learner: { uses_left: null, days: 180 },
  assistant: { uses_left: 1, days: 7 },
  instructor: { uses_left: 1, days: 7 },
  owner: { uses_left: 1, days: 1 },
}

/** The secret is behind the hash, so that it reaches no server's log. `entry_id` makes it a personal link. */
export async function invite(
  { db, now }: Pick<School, 'db' | 'now'>,
  origin: string,
  class_id: string | null,
  role: Invitation['role'],
  entry_id: string | null = null,
): Promise<{ link: string; expires: number }> {
  const [code, { uses_left, days }] = [newSecret(), TERMS[role]]
  const expires = now() + days * DAY
  await db
    .insertInto('invitations')
    .values({ hash: hashOf(code), class_id, role, entry_id, uses_left, expires_at: new Date(expires) })
    .execute()
  return { link: `${origin}/#/school/join/${code}`, expires }
}

/**
 * [SC69] Returns a link that makes an owner. Unless `isForced`, a school gets only one owner. Earlier links stay valid
 * until one is used, because each of several servers prints its own.
 */
export async function ownerLink(school: School, origin: string, isForced = false): Promise<string | null> {
  const owner = await school.db.selectFrom('users').select('id').where('is_owner', '=', true).executeTakeFirst()
  if (owner !== undefined && !isForced) return null
  return (await invite(school, origin, null, 'owner')).link
}

const gone = (): HttpError =>
  new HttpError(410, 'This invitation has expired, been withdrawn or already been used. Ask for a new link.')

export async function loadInvitation(
  db: Db,
  code: string,
  now: number,
): Promise<Omit<Invitation, 'roster'> & { classId: string | null; entryId: string | null }> {
  const invitation = await db
    .selectFrom('invitations')
    .leftJoin('classes', 'classes.id', 'invitations.class_id')
    .leftJoin('roster_entries as entry', 'entry.id', 'entry_id')
    .select(['role', 'classes.id as classId', 'classes.name as className', 'is_archived'])
    .select(['entry_id as entryId', 'entry.name as invitee'])
    .where(sql<boolean>`entry_id is not distinct from entry.id`)
    .where('hash', '=', hashOf(code))
    .where('expires_at', '>', new Date(now))
    .where(sql<boolean>`uses_left is distinct from 0`)
    .executeTakeFirst()
  if (invitation?.is_archived) throw admitsNobody()
  if (invitation !== undefined) return invitation
  const open = (await openClasses(db)).find(({ id }) => id === code)
  if (open === undefined) throw gone()
  return { role: 'learner', classId: open.id, className: open.name, entryId: null, invitee: null }
}

export const openClasses = (db: Db): Promise<{ id: string; name: string }[]> =>
  db
    .selectFrom('classes')
    .select(['id', 'name'])
    .where('is_open', '=', true)
    .where('is_archived', '=', false)
    .orderBy('name')
    .execute()

/** Throws if `accept` would refuse somebody who has no account yet. */
export async function assertCanJoin({ db, now }: School, code: string, joiner: Joiner): Promise<void> {
  const { role, classId, entryId } = await loadInvitation(db, code, now())
  if (role === 'learner') await resolveRosterEntry(db, { classId: classId!, entryId }, joiner)
}

/** Gives a user what an invitation offers. `db` is a transaction. */
export async function acceptInvitation(school: School, db: Db, code: string, joiner: Joiner): Promise<void> {
  const [user, now] = [joiner.id, school.now()]
  const { role, classId, entryId } = await loadInvitation(db, code, now)
  if (role !== 'learner') {
    // Of two requests with one link, the second waits for this row, and then finds it used.
    const used = await db
      .updateTable('invitations')
      .set('uses_left', sql`uses_left - 1`)
      .where((is) => (role === 'owner' ? is('role', '=', role) : is('hash', '=', hashOf(code))))
      .where('uses_left', '>', 0)
      .returning('hash')
      .execute()
    if (!used.some(({ hash }) => hash === hashOf(code))) throw gone()
  }
  if (role === 'owner' || classId === null)
    return void (await db.updateTable('users').set({ is_owner: true }).where('id', '=', user).execute())
  if (role === 'learner') await claimRosterEntry(db, { classId, entryId }, joiner)
  else await leaveGroups(school, db, classId, user)
  await enrol(db, classId, user, role, now)
  await learnersChanged(school, db, classId)
}

/** This never lowers a role: an instructor who follows the learners' link stays an instructor. */
export async function enrol(db: Db, class_id: string, user_id: string, role: Role, now: number): Promise<void> {
  await db
    .insertInto('members')
    .values({
      class_id,
      user_id,
      role,
      joined_at: new Date(now),
      accommodation: formerAccommodation(class_id, user_id),
    })
    .onConflict((known) =>
      role === 'learner'
        ? known.doNothing()
        : known.columns(['class_id', 'user_id']).doUpdateSet({ role }).where('members.role', '!=', 'instructor'),
    )
    .execute()
}
