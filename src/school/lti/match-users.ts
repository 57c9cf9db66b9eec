import { sql } from 'kysely'
import type { Role } from '../../contract/school.ts'
import type { Db } from '../database/tables.ts'
import { LIMITS } from '../limits.ts'

/** Only roles in the course count, not those in the institution. Moodle's roster has their short names. */
export function roleOf(roles: readonly string[]): Role | undefined {
  const own = roles.map((role) => role.replace('http://purl.imsglobal.org/vocab/lis/v2/membership#', ''))
  if (['Instructor', 'Administrator', 'ContentDeveloper'].some((role) => own.includes(role))) return 'instructor'
  return own.includes('Learner') ? 'learner' : undefined
}

/** The user cannot correct a name that comes from a platform, so it is made to fit instead of being refused. */
export const nameFrom = (text: string | null | undefined): string =>
  (text ?? '')
    .replaceAll(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, ' ')
    .trim()
    .slice(0, LIMITS.name)
    .toWellFormed()

/** Makes transactions that may create the same thing take turns. */
export const lock = (db: Db, name: string): Promise<unknown> =>
  sql`select pg_advisory_xact_lock(hashtext(${name}))`.execute(db)

export interface Member {
  realm: string
  subject: string
  name: string | null | undefined
  role: Role
}

/** [SC42] Returns the account of a platform's user, with the name and the role that it gives. `db` is a transaction. */
export async function admitMember(db: Db, class_id: string, member: Member, now: number): Promise<string> {
  const { realm, subject, role } = member
  const [name, at] = [nameFrom(member.name), new Date(now)]
  await lock(db, `person ${realm} ${subject}`)
  const known = db.selectFrom('lti_identities').select('user_id').where('realm', '=', realm)
  let user_id = (await known.where('subject', '=', subject).executeTakeFirst())?.user_id
  if (user_id === undefined) {
    const user = db.insertInto('users').values({ name: name || nameFrom(`User ${subject}`), created_at: at })
    user_id = (await user.returning('id').executeTakeFirstOrThrow()).id
    await db.insertInto('lti_identities').values({ user_id, realm, subject }).execute()
  } else if (name !== '') await db.updateTable('users').set({ name }).where('id', '=', user_id).execute()
  await db
    .insertInto('members')
    .values({ class_id, user_id, role, joined_at: at })
    .onConflict((earlier) => earlier.columns(['class_id', 'user_id']).doUpdateSet({ role }))
    .execute()
  return user_id
}
