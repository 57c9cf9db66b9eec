import type { SignInMethods } from '../../contract/school-accounts.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { HttpError, requireUuid, notFound, route, type Call } from '../http/route.ts'
import { endOtherSessions } from './sessions.ts'

const hasRow = async (
  db: Db,
  table: 'passkeys' | 'passwords' | 'recovery_codes' | 'lti_identities',
  user: string,
): Promise<boolean> =>
  (await db.selectFrom(table).select('user_id').where('user_id', '=', user).executeTakeFirst()) !== undefined

/** Whether an account has any way in besides recovery codes, which run out. */
async function hasLastingWayIn(db: Db, user: string): Promise<boolean> {
  for (const table of ['passkeys', 'passwords', 'lti_identities'] as const)
    if (await hasRow(db, table, user)) return true
  return (await providerFor(db, user))?.isLinked ?? false
}

export const canSignIn = async (db: Db, user: string): Promise<boolean> =>
  (await hasLastingWayIn(db, user)) || hasRow(db, 'recovery_codes', user)

/** Runs `remove` in a transaction, and undoes it if the caller could never sign in again. */
export const removeSignInMethod = (
  { school, caller }: Pick<Call<'signed-in'>, 'school' | 'caller'>,
  remove: (db: Db) => Promise<unknown>,
): Promise<void> =>
  school.db.transaction().execute(async (db) => {
    await lockAccount(db, caller.id)
    await remove(db)
    if (await canSignIn(db, caller.id)) return
    throw new HttpError(409, 'This is your only way to sign in. First add another, or get new recovery codes.')
  })

async function providerFor(db: Db, user: string): Promise<SignInMethods['provider']> {
  const provider = await db.selectFrom('oidc_provider').select(['name', 'issuer']).executeTakeFirst()
  const identity = await db
    .selectFrom('oidc_identities')
    .select('issuer')
    .where('user_id', '=', user)
    .executeTakeFirst()
  return provider ? { name: provider.name, isLinked: identity?.issuer === provider.issuer } : null
}

async function waysIn({ school: { db, now }, caller }: Call<'signed-in'>): Promise<SignInMethods> {
  const own = ['user_id', '=', caller.id] as const
  const sessions = await db
    .selectFrom('sessions')
    .selectAll()
    .where(...own)
    .where('expires_at', '>', new Date(now()))
    .orderBy((is) => is('hash', '!=', caller.session))
    .orderBy('used_at', (order) => order.desc().nullsLast())
    .execute()
  const passkeys = await db
    .selectFrom('passkeys')
    .selectAll()
    .where(...own)
    .orderBy('created_at')
    .execute()
  const password = await db
    .selectFrom('passwords')
    .select('username')
    .where(...own)
    .executeTakeFirst()
  const codes = await db
    .selectFrom('recovery_codes')
    .select('user_id')
    .where(...own)
    .execute()
  return {
    sessions: sessions.map(({ id, hash, browser, used_at, is_short }) => ({
      id,
      browser,
      used: used_at?.getTime() ?? null,
      isCurrent: hash === caller.session,
      isShort: is_short,
    })),
    passkeys: passkeys.map(({ id, browser, created_at, used_at }) => ({
      id,
      browser,
      created: created_at.getTime(),
      used: used_at?.getTime() ?? null,
    })),
    username: password?.username ?? null,
    recoveryCodes: codes.length,
    provider: await providerFor(db, caller.id),
    hasOnlyCodes: !(await hasLastingWayIn(db, caller.id)),
    canChange: caller.isFresh,
  }
}

/** [SC72] Everybody sees what signs them in, and can end it. */
export const SIGN_IN_METHOD_ROUTES = [
  route({ method: 'GET', path: '/api/account/ways-in', access: 'signed-in', handle: waysIn }),
  route({
    method: 'DELETE',
    path: '/api/account/sessions',
    access: 'signed-in',
    handle: ({ school, caller }) => endOtherSessions(school.db, caller),
  }),
  route({
    method: 'DELETE',
    path: '/api/account/sessions/:session',
    access: 'signed-in',
    async handle({ school, caller, params }) {
      const session = school.db.deleteFrom('sessions').where('id', '=', requireUuid(params['session'], 'session'))
      if (!(await session.where('user_id', '=', caller.id).returning('id').executeTakeFirst()))
        throw notFound('session')
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/account/passkeys/:passkey',
    access: 'signed-in',
    needsFreshSignIn: true,
    handle: (call) =>
      removeSignInMethod(call, async (db) => {
        const id = /^[\w-]+$/.exec(call.params['passkey']!)?.[0] ?? ''
        const passkey = db.deleteFrom('passkeys').where('id', '=', id).where('user_id', '=', call.caller.id)
        if (!(await passkey.returning('id').executeTakeFirst())) throw notFound('passkey')
      }),
  }),
]
