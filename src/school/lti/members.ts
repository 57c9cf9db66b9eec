import type { Role } from '../../contract/school.ts'
import { admitsNobody, isClassArchived } from '../classes/archive.ts'
import { formerAccommodation } from '../classes/former-learners.ts'
import { unenrol } from '../classes/learners.ts'
import { lockClass } from '../classes/roster.ts'
import type { Db } from '../database/tables.ts'
import { recordEvents } from '../grades/events.ts'
import { leaveGroups } from '../groups/leave.ts'
import type { School } from '../school.ts'
import { resolvePlatformAccount, type PlatformUser } from './match-users.ts'
import { dropRosterEntry, assignRosterEntry } from './roster-entries.ts'
import { queueScores } from './score-queue.ts'

const RANKS: readonly (Role | undefined)[] = [undefined, 'learner', 'assistant', 'instructor']

/** Without a role, they are no member. `mayLower`: whether this overrules a higher role that they have. */
export interface Membership extends PlatformUser {
  role: Role | undefined
  mayLower: boolean
}

/**
 * [SC42] Gives a platform's user their account, their role and their place on the roster. `db` is a transaction, and
 * the caller has to call `learnersChanged` for the classes in `changed`.
 */
export async function admitMember(
  school: School,
  db: Db,
  class_id: string,
  member: Membership,
): Promise<{ user: string; changed: string[] }> {
  await lockClass(db, class_id)
  const { id: user, name, isRenamed } = await resolvePlatformAccount(db, member, school.now())
  const classes = await db.selectFrom('members').select(['class_id', 'role']).where('user_id', '=', user).execute()
  const before = classes.find((one) => one.class_id === class_id)?.role
  const elsewhere = isRenamed ? classes.map((one) => one.class_id) : []
  if (await isClassArchived(db, class_id)) {
    // [SC125] Its members can still come to read it.
    if (before === undefined) throw admitsNobody()
    return { user, changed: elsewhere }
  }
  const role = member.mayLower || RANKS.indexOf(member.role) > RANKS.indexOf(before) ? member.role : before
  if (role === undefined && before !== undefined) await removeMember(school, db, class_id, user)
  else if (role !== undefined && role !== before) await setRole(school, db, { class_id, user_id: user, role }, before)
  const isPlaced = role === 'learner' && (await assignRosterEntry(db, class_id, user, { ...member, name }))
  return { user, changed: [...new Set(role !== before || isPlaced ? [class_id, ...elsewhere] : elsewhere)] }
}

async function setRole(
  school: School,
  db: Db,
  member: { class_id: string; user_id: string; role: Role },
  before: Role | undefined,
): Promise<void> {
  const { class_id, user_id, role } = member
  if (before === 'learner') await leaveGroups(school, db, class_id, user_id)
  await db
    .insertInto('members')
    .values({ ...member, joined_at: new Date(school.now()), accommodation: formerAccommodation(class_id, user_id) })
    .onConflict((earlier) => earlier.columns(['class_id', 'user_id']).doUpdateSet({ role }))
    .execute()
  // Whoever returns has their grades back, and the platform may have dropped them.
  if (role === 'learner') await queueScores(school, db, { classId: class_id, user: user_id })
  else await dropRosterEntry(db, class_id, user_id)
  if (before === undefined) return
  const text = `The platform changed the role from ${before} to ${role}.`
  await recordEvents(db, school.now(), [{ class_id, user_id, kind: 'member', text }])
}

/** Their work and grades stay. `db` is a transaction, and the caller has to call `learnersChanged`. */
export async function removeMember(school: School, db: Db, class_id: string, user_id: string): Promise<void> {
  await leaveGroups(school, db, class_id, user_id)
  await unenrol(db, class_id, user_id, school.now())
  await dropRosterEntry(db, class_id, user_id)
  const text = 'Removed from the class: the platform no longer lists them as a learner or as staff.'
  await recordEvents(db, school.now(), [{ class_id, user_id, kind: 'member', text }])
}
