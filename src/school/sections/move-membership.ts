import { sql } from 'kysely'
import { NO_ACCOMMODATION, type Accommodation } from '../../contract/school-teach.ts'
import { enrol } from '../classes/invitations.ts'
import { unenrol } from '../classes/learners.ts'
import { selectImportedEntries, selectRosterEntries } from '../classes/roster.ts'
import type { Db } from '../database/tables.ts'
import { assignRosterEntry } from '../lti/roster-entries.ts'
import type { Move } from './move-records.ts'

const combine = (one: Accommodation, other: Accommodation): Accommodation => ({
  extraDays: Math.max(one.extraDays, other.extraDays),
  extraMinutes: Math.max(one.extraMinutes, other.extraMinutes),
  excusedUntil: Math.max(one.excusedUntil ?? 0, other.excusedUntil ?? 0) || null,
})

/**
 * [SC121] Takes a member of one class into another, with their standing extension and their place on the roster.
 * Returns what the instructor should know. `db` is a transaction that has locked both classes.
 */
export async function moveMembership(db: Db, move: Move, target: string): Promise<string[]> {
  const { user: user_id, from, to, at } = move
  // Whoever was moved away took their standing extension along, and it may have been shortened since.
  const left = db.updateTable('former_learners').where((is) => is.and({ class_id: to, user_id }))
  await left.where('moved_to', 'is not', null).set({ accommodation: null }).execute()
  await enrol(db, to, user_id, 'learner', at.getTime())
  const memberOf = (class_id: string) =>
    db
      .selectFrom('members')
      .select('accommodation')
      .where((is) => is.and({ class_id, user_id }))
      .executeTakeFirstOrThrow()
  const [here, there] = [await memberOf(from), await memberOf(to)]
  const accommodation = here.accommodation && combine(here.accommodation, there.accommodation ?? NO_ACCOMMODATION)
  await db
    .updateTable('members')
    .set({
      runs_revision: sql`gen_random_uuid()`,
      ...(accommodation && { accommodation: JSON.stringify(accommodation) }),
    })
    .where((is) => is.and({ class_id: to, user_id }))
    .execute()
  await unenrol(db, from, user_id, at.getTime(), to)
  return [...(await moveRosterEntry(db, move, target)), ...(await leavePlatform(db, move, target))]
}

async function moveRosterEntry(db: Db, { user, from, to }: Move, target: string): Promise<string[]> {
  const entryIn = (classId: string) => selectRosterEntries(db, classId).where('user_id', '=', user).executeTakeFirst()
  const entry = await entryIn(from)
  if (entry !== undefined) {
    // Left free, the place would be listed as somebody who has not joined, with no points.
    await db.deleteFrom('roster_entries').where('id', '=', entry.id).execute()
    if (!(await entryIn(to))) await assignRosterEntry(db, to, user, entry)
  }
  if ((await entryIn(to)) || !(await selectImportedEntries(db, to).executeTakeFirst())) return []
  return [
    `The roster of “${target}” has no free place with their number or address. Give them one there, under People.`,
  ]
}

async function leavePlatform(db: Db, { user, from, to }: Move, target: string): Promise<string[]> {
  // A score that is still to be sent would now say that they have done nothing.
  const columns = db.selectFrom('lti_columns').select('id').where('class_id', '=', from)
  const isOld = sql<boolean>`user_id = ${user} and column_id in ${columns}`
  await db.deleteFrom('lti_scores').where(isOld).where('state', '!=', 'sent').execute()
  await db.updateTable('lti_scores').set({ resend_at: null }).where(isOld).execute()

  const identity = await db.selectFrom('lti_identities').select('realm').where('user_id', '=', user).executeTakeFirst()
  const linked = db.selectFrom('lti_courses').select(['class_id', 'realm']).where('class_id', 'in', [from, to])
  return (await linked.execute()).flatMap(({ class_id, realm }) => {
    const isKnown = realm === identity?.realm
    if (class_id === to)
      return isKnown ? [] : [`The learning platform of “${target}” does not know this account, so it gets no scores.`]
    return isKnown
      ? [
          'Move them on the learning platform too. Their old course there keeps their scores, and would put them back in this class.',
        ]
      : []
  })
}
