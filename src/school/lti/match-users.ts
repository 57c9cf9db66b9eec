import type { Db } from '../database/tables.ts'
import { lock } from '../database/lock.ts'
import { sanitiseName } from '../http/fields.ts'

/** Somebody as a platform describes them. It may keep all but the first two to itself. */
export interface PlatformUser {
  realm: string
  subject: string
  name: string | null | undefined
  studentNumber: string | null | undefined
  email: string | null | undefined
}

/** [SC42] Returns the account of a platform's user, with the name that it gives. `db` is a transaction. */
export async function resolvePlatformAccount(
  db: Db,
  { realm, subject, name: given }: PlatformUser,
  now: number,
): Promise<{ id: string; name: string; isRenamed: boolean }> {
  await lock(db, `person ${realm} ${subject}`)
  const known = await db
    .selectFrom('lti_identities')
    .innerJoin('users', 'id', 'user_id')
    .select(['id', 'name'])
    .where('realm', '=', realm)
    .where('subject', '=', subject)
    .executeTakeFirst()
  const name = sanitiseName(given) || (known?.name ?? sanitiseName(`User ${subject}`))
  if (known !== undefined) {
    if (name !== known.name) await db.updateTable('users').set({ name }).where('id', '=', known.id).execute()
    return { id: known.id, name, isRenamed: name !== known.name }
  }
  const added = db.insertInto('users').values({ name, is_name_confirmed: true, created_at: new Date(now) })
  const { id } = await added.returning('id').executeTakeFirstOrThrow()
  await db.insertInto('lti_identities').values({ user_id: id, realm, subject }).execute()
  return { id, name, isRenamed: false }
}
