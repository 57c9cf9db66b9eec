import { randomUUID } from 'node:crypto'
import * as z from 'zod/mini'
import type { SignInResponse } from '../../../contract/school.ts'
import { assertCanJoin } from '../../classes/invitations.ts'
import { lockAccount } from '../../database/lock.ts'
import type { Db, Tables } from '../../database/tables.ts'
import { HttpError, route, type Call } from '../../http/route.ts'
import { createAccount, joiningFields } from '../new-account.ts'
import { newRecoveryCodes } from '../recovery-codes.ts'
import { endOtherSessions, isShortField, signIn } from '../sessions.ts'
import { removeSignInMethod } from '../sign-in-methods.ts'
import { hashPassword, verifyPassword } from './hash.ts'
import { assertStrongPassword, usernameField } from './rules.ts'
import { countAttempt } from './throttle.ts'

const passwordFields = { username: usernameField, password: z.string() }

/** Returns the row for the password that a request has chosen, or refuses it. */
async function chosenPassword(
  {
    school,
    address,
    body: { username, password },
  }: Pick<Call, 'school' | 'address'> & { body: { username: string; password: string } },
  { id, name }: { id: string; name: string },
): Promise<Tables['passwords']> {
  assertStrongPassword(password, [name, username, school.course.title])
  return { user_id: id, username, hash: await hashPassword(password, address) }
}

const passwordOf = (db: Db, username: string) =>
  db.selectFrom('passwords').selectAll().where('username', '=', username).executeTakeFirst()

/** `db` is a transaction, in which the account has no password. */
async function store(db: Db, password: Tables['passwords']): Promise<void> {
  const added = db
    .insertInto('passwords')
    .values(password)
    .onConflict((taken) => taken.doNothing())
  if (!(await added.returning('user_id').executeTakeFirst()))
    throw new HttpError(409, 'This username is taken. Choose another, or sign in with it if it is yours.')
}

const wrong = (): HttpError =>
  new HttpError(400, 'The username or the password is wrong. If you have forgotten them, use a recovery code.')

/** [SC70] A way in for people without a passkey. */
export const PASSWORD_ROUTES = [
  route({
    method: 'POST',
    path: '/api/accounts/password',
    access: 'anyone',
    body: z.object({ ...joiningFields, ...passwordFields, isShort: isShortField }),
    async handle(call): Promise<SignInResponse> {
      const { school, body } = call
      const joiner = { id: randomUUID(), name: body.name }
      await assertCanJoin(school, body.code, joiner)
      const password = await chosenPassword(call, joiner)
      return school.db.transaction().execute(async (db) => {
        await createAccount(school, db, body.code, joiner)
        await store(db, password)
        const session = await signIn(db, joiner.id, school.now(), body)
        return { ...session, recoveryCodes: await newRecoveryCodes(db, joiner.id) }
      })
    },
  }),
  route({
    method: 'POST',
    path: '/api/sessions/password',
    access: 'anyone',
    body: z.object({ ...passwordFields, isShort: isShortField }),
    async handle(call): Promise<SignInResponse> {
      const { school, body, address } = call
      const forgive = await countAttempt(call, body.username)
      const known = await passwordOf(school.db, body.username)
      if (!(await verifyPassword(body.password, known?.hash, address)) || known === undefined) throw wrong()
      await forgive()
      return school.db.transaction().execute(async (db) => {
        // The password may have been changed or ended while it was being checked.
        await lockAccount(db, known.user_id)
        if ((await passwordOf(db, body.username))?.hash !== known.hash) throw wrong()
        return signIn(db, known.user_id, school.now(), body)
      })
    },
  }),
  route({
    method: 'PUT',
    path: '/api/account/password',
    access: 'signed-in',
    needsFreshSignIn: true,
    body: z.object(passwordFields),
    async handle(call) {
      const { school, caller } = call
      const password = await chosenPassword(call, caller)
      await school.db.transaction().execute(async (db) => {
        await lockAccount(db, caller.id)
        // An instructor's recovery code may have ended this session while the password was being hashed.
        if (!(await db.selectFrom('sessions').select('id').where('hash', '=', caller.session).executeTakeFirst()))
          throw new HttpError(401, 'Sign in first.')
        const earlier = db.deleteFrom('passwords').where('user_id', '=', caller.id)
        if (await earlier.returning('user_id').executeTakeFirst()) await endOtherSessions(db, caller)
        await store(db, password)
      })
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/account/password',
    access: 'signed-in',
    needsFreshSignIn: true,
    handle: (call) =>
      removeSignInMethod(call, (db) => db.deleteFrom('passwords').where('user_id', '=', call.caller.id).execute()),
  }),
]
