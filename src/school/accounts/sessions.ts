import * as z from 'zod/mini'
import type { Account, SignInResponse } from '../../contract/school.ts'
import type { Db } from '../database/tables.ts'
import type { Caller } from '../http/route.ts'
import { DAY, MINUTE } from '../limits.ts'
import type { School } from '../school.ts'
import { hashOf, newSecret } from '../secrets.ts'
import { describeBrowser } from './browser-name.ts'

/** A session's use is recorded this often, so that most requests write nothing. */
const RECORDED_EVERY = 10 * MINUTE

const FRESH_FOR = 10 * MINUTE

/** [SC73] When a session that is used now ends, unless it is used again. */
const expiry = (now: number, isShort: boolean): Date => new Date(now + (isShort ? 240 * MINUTE : 30 * DAY))

export const isShortField = z._default(z.boolean(), false)

/** `isShort`: the session ends after four idle hours instead of 30 days, for a computer that others use too. */
export async function signIn(db: Db, user: string, now: number, { isShort = false } = {}): Promise<SignInResponse> {
  const token = newSecret()
  // [SC17] Whoever proves that a deleted account was theirs gets it back, with what its classes have kept.
  await db
    .updateTable('users')
    .set({ deleted_at: null })
    .where('id', '=', user)
    .where('deleted_at', 'is not', null)
    .execute()
  await db.deleteFrom('sessions').where('user_id', '=', user).where('expires_at', '<=', new Date(now)).execute()
  await db
    .insertInto('sessions')
    .values({
      hash: hashOf(token),
      user_id: user,
      expires_at: expiry(now, isShort),
      is_short: isShort,
      signed_in_at: new Date(now),
    })
    .execute()
  return { token, account: await loadAccount(db, user) }
}

/** Returns whose session a request's Authorization header names. A session that is in use does not expire. */
export async function authenticateRequest({ db, now, log }: School, request: Request): Promise<Caller | null> {
  const token = /^Bearer (\S+)$/.exec(request.headers.get('authorization') ?? '')?.[1]
  if (token === undefined) return null
  const session = hashOf(token)
  const found = await db
    .selectFrom('sessions')
    .innerJoin('users', 'users.id', 'sessions.user_id')
    .select(['users.id', 'name', 'is_owner', 'expires_at', 'is_short', 'used_at', 'signed_in_at'])
    .where('hash', '=', session)
    .executeTakeFirst()
  if (found === undefined || found.expires_at.getTime() <= now()) return null
  if (found.used_at === null || now() - found.used_at.getTime() >= RECORDED_EVERY) {
    const renewed = expiry(now(), found.is_short)
    // A long session is renewed once a day.
    const isDue = found.is_short || renewed.getTime() - found.expires_at.getTime() > DAY
    const use = { used_at: new Date(now()), browser: describeBrowser(request), ...(isDue && { expires_at: renewed }) }
    const recorded = db.updateTable('sessions').set(use).where('hash', '=', session).execute()
    // A database that cannot write can still serve what people read.
    await recorded.catch((err: unknown) => log.warn({ err }, 'the use of a session could not be recorded'))
  }
  const isFresh = found.signed_in_at !== null && now() - found.signed_in_at.getTime() < FRESH_FOR
  return { id: found.id, name: found.name, isOwner: found.is_owner, session, isFresh }
}

export async function endOtherSessions(db: Db, { id, session }: Caller): Promise<void> {
  await db.deleteFrom('sessions').where('user_id', '=', id).where('hash', '!=', session).execute()
}

export async function loadAccount(db: Db, id: string): Promise<Account> {
  const { name, is_owner } = await db.selectFrom('users').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  const all = db
    .selectFrom('classes')
    .select(['id', 'name', 'hands_in_on_pass as handsInOnPass', 'is_archived'])
    .orderBy('created_at')
    .orderBy('name')
  const rows = is_owner
    ? (await all.execute()).map((one) => ({ ...one, role: 'instructor' as const }))
    : await all.innerJoin('members', 'class_id', 'id').select('role').where('user_id', '=', id).execute()
  const classes = rows.map(({ is_archived, ...one }) => ({ ...one, ...(is_archived && { isArchived: true as const }) }))
  return { id, name, isOwner: is_owner, classes }
}
