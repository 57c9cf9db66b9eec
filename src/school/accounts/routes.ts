import { randomUUID } from 'node:crypto'
import type { AuthenticationResponseJSON, RegistrationResponseJSON } from '@simplewebauthn/server'
import * as z from 'zod/mini'
import type { SignInResponse } from '../../contract/school.ts'
import { assertCanJoin } from '../classes/invitations.ts'
import { HttpError, route } from '../http/route.ts'
import { createAccount, joiningFields } from './new-account.ts'
import { PROVIDER_ROUTES } from './oidc/provider.ts'
import { OIDC_ROUTES } from './oidc/routes.ts'
import {
  authenticatePasskey,
  authenticationOptions,
  registrationOptions,
  verifyPasskeyRegistration,
} from './passkeys.ts'
import { PASSWORD_ROUTES } from './passwords/routes.ts'
import { newRecoveryCodes, redeemRecoveryCode } from './recovery-codes.ts'
import { loadAccount, isShortField, signIn } from './sessions.ts'
import { canSignIn, SIGN_IN_METHOD_ROUTES } from './sign-in-methods.ts'

/** The WebAuthn library checks the rest. */
const credential = z.looseObject({ id: z.string().check(z.regex(/^[\w-]+$/)), response: z.looseObject({}) })
const created = credential as unknown as z.ZodMiniType<RegistrationResponseJSON>
const signed = credential as unknown as z.ZodMiniType<AuthenticationResponseJSON>

/** [SC1] Joining and signing in. */
export const ACCOUNT_ROUTES = [
  route({
    method: 'POST',
    path: '/api/accounts/options',
    access: 'anyone',
    body: z.object(joiningFields),
    async handle(call) {
      const { code, ...person } = call.body
      const joiner = { id: randomUUID(), ...person }
      await assertCanJoin(call.school, code, joiner)
      return registrationOptions(call, joiner)
    },
  }),
  route({
    method: 'POST',
    path: '/api/accounts',
    access: 'anyone',
    body: z.object({ ...joiningFields, credential: created, isShort: isShortField }),
    async handle(call): Promise<SignInResponse> {
      const { school, body } = call
      const passkey = await verifyPasskeyRegistration(call, body.credential)
      const [id, now] = [passkey.user_id, school.now()]
      return school.db.transaction().execute(async (db) => {
        await createAccount(school, db, body.code, { ...body, id })
        await db.insertInto('passkeys').values(passkey).execute()
        return { ...(await signIn(db, id, now, body)), recoveryCodes: await newRecoveryCodes(db, id) }
      })
    },
  }),
  route({ method: 'POST', path: '/api/sessions/options', access: 'anyone', handle: authenticationOptions }),
  route({
    method: 'POST',
    path: '/api/sessions',
    access: 'anyone',
    body: z.object({ credential: signed, isShort: isShortField }),
    handle: async (call) =>
      signIn(call.school.db, await authenticatePasskey(call, call.body.credential), call.school.now(), call.body),
  }),
  route({
    method: 'POST',
    path: '/api/sessions/recovery',
    access: 'anyone',
    body: z.object({ code: z.string(), isShort: isShortField }),
    handle: ({ school, body }) =>
      school.db.transaction().execute(async (db): Promise<SignInResponse> => {
        const user = await redeemRecoveryCode(db, body.code)
        const session = await signIn(db, user, school.now(), body)
        // [SC141] Otherwise they would be locked out again as soon as the session ends.
        return (await canSignIn(db, user)) ? session : { ...session, recoveryCodes: await newRecoveryCodes(db, user) }
      }),
  }),
  route({
    method: 'DELETE',
    path: '/api/sessions/current',
    access: 'signed-in',
    handle: async ({ school, caller }) =>
      void (await school.db.deleteFrom('sessions').where('hash', '=', caller.session).execute()),
  }),
  route({
    method: 'GET',
    path: '/api/account',
    access: 'signed-in',
    handle: ({ school, caller }) => loadAccount(school.db, caller.id),
  }),
  route({
    method: 'POST',
    path: '/api/account/passkeys/options',
    access: 'signed-in',
    needsFreshSignIn: true,
    handle: (call) => registrationOptions(call, call.caller),
  }),
  route({
    method: 'POST',
    path: '/api/account/passkeys',
    access: 'signed-in',
    needsFreshSignIn: true,
    body: z.object({ credential: created }),
    async handle(call) {
      const passkey = await verifyPasskeyRegistration(call, call.body.credential)
      if (passkey.user_id !== call.caller.id) throw new HttpError(400, 'This passkey was created for another account.')
      await call.school.db.insertInto('passkeys').values(passkey).execute()
    },
  }),
  route({
    method: 'POST',
    path: '/api/account/recovery-codes',
    access: 'signed-in',
    needsFreshSignIn: true,
    handle: ({ school, caller }) => school.db.transaction().execute((db) => newRecoveryCodes(db, caller.id)),
  }),
  ...PASSWORD_ROUTES,
  ...PROVIDER_ROUTES,
  ...OIDC_ROUTES,
  ...SIGN_IN_METHOD_ROUTES,
]
