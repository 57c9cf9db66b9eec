import { randomUUID } from 'node:crypto'
import { acceptInvitation } from '../../classes/invitations.ts'
import type { Db } from '../../database/tables.ts'
import { HttpError } from '../../http/route.ts'
import { sanitiseName } from '../../http/fields.ts'
import { lock } from '../../database/lock.ts'
import type { School } from '../../school.ts'
import { createAccount } from '../new-account.ts'
import type { Identity } from './claims.ts'

/**
 * Only the provider's own ids say who somebody is: an address can pass to another person. Either id finds the account,
 * and the other is brought up to date. `db` is a transaction.
 */
export async function accountLinkedTo(db: Db, { issuer, subject, directoryId }: Identity): Promise<string | undefined> {
  await lock(db, `identity ${issuer} ${directoryId ?? subject}`)
  const identities = db.selectFrom('oidc_identities').select('user_id').where('issuer', '=', issuer)
  const bySubject = await identities.where('subject', '=', subject).executeTakeFirst()
  if (directoryId === null) return bySubject?.user_id
  const inDirectory = await identities.where('directory_id', '=', directoryId).executeTakeFirst()
  const user = (bySubject ?? inDirectory)?.user_id
  // Somebody may have joined again after a new registration. Both accounts then keep their links.
  if (user !== undefined && (inDirectory?.user_id ?? user) === user)
    await db
      .updateTable('oidc_identities')
      .set({ subject, directory_id: directoryId })
      .where('user_id', '=', user)
      .execute()
  return user
}

/** It replaces the account's earlier link. `db` is a transaction. */
export async function linkIdentity(db: Db, user_id: string, identity: Identity): Promise<void> {
  if (((await accountLinkedTo(db, identity)) ?? user_id) !== user_id)
    throw new HttpError(409, 'This sign-in is linked to another account here. Sign out, then sign in to that account.')
  const row = { issuer: identity.issuer, subject: identity.subject, directory_id: identity.directoryId }
  await db
    .insertInto('oidc_identities')
    .values({ user_id, ...row })
    .onConflict((earlier) => earlier.column('user_id').doUpdateSet(row))
    .execute()
}

/** Follows an invitation, with a new account unless the identity has one. Returns the account. `db` is a transaction. */
export async function joinWithIdentity(school: School, db: Db, code: string, identity: Identity): Promise<string> {
  const known = await accountLinkedTo(db, identity)
  const id = known ?? randomUUID()
  const joiner = {
    id,
    name: sanitiseName(identity.name) || sanitiseName(`User ${identity.subject}`),
    vouched: identity,
  }
  await (known === undefined ? createAccount : acceptInvitation)(school, db, code, joiner)
  if (known === undefined) await linkIdentity(db, id, identity)
  return id
}
