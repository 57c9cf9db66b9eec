import {
  generateAuthenticationOptions,
  generateRegistrationOptions,
  verifyAuthenticationResponse,
  verifyRegistrationResponse,
  type AuthenticationResponseJSON,
  type RegistrationResponseJSON,
} from '@simplewebauthn/server'
import { decodeClientDataJSON } from '@simplewebauthn/server/helpers'
import type { Insertable } from 'kysely'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Tables } from '../database/tables.ts'
import { HttpError, type Call } from '../http/route.ts'
import { MINUTE } from '../limits.ts'
import { describeBrowser } from './browser-name.ts'

type Context = Pick<Call, 'school' | 'origin' | 'request'>

const TIMEOUT = 10 * MINUTE

/** A passkey belongs to the host name of the school's address. */
const expected = (origin: string, expectedChallenge: string) => ({
  expectedChallenge,
  expectedOrigin: origin,
  expectedRPID: new URL(origin).hostname,
  // A security key without a PIN is still better than a password.
  requireUserVerification: false,
})

async function remember({ school: { db, now } }: Context, challenge: string, user_id: string | null): Promise<void> {
  await db.deleteFrom('challenges').where('expires_at', '<=', new Date(now())).execute()
  await db
    .insertInto('challenges')
    .values({ challenge, user_id, expires_at: new Date(now() + TIMEOUT) })
    .execute()
}

/** Uses up the challenge that a response answers, so that nobody can replay it. */
async function redeem(
  { school: { db, now } }: Context,
  { response }: RegistrationResponseJSON | AuthenticationResponseJSON,
) {
  const { challenge } = await refusing(async () => decodeClientDataJSON(response.clientDataJSON))
  const found = /^[\w-]+$/.test(challenge)
    ? await db.deleteFrom('challenges').where('challenge', '=', String(challenge)).returningAll().executeTakeFirst()
    : undefined
  if (found === undefined || found.expires_at.getTime() <= now())
    throw new HttpError(400, 'The passkey request has expired. Try again.')
  return found
}

const refusing = <T>(verify: () => Promise<T>): Promise<T> =>
  verify().catch((error: unknown) => {
    throw new HttpError(400, `The passkey was not accepted: ${getErrorMessage(error)}`)
  })

/** Begins to make a passkey for an account, which need not exist yet. */
export async function registrationOptions(context: Context, user: { id: string; name: string }): Promise<object> {
  const { db, course } = context.school
  const options = await generateRegistrationOptions({
    rpName: course.title || 'Faultline',
    rpID: new URL(context.origin).hostname,
    userID: new TextEncoder().encode(user.id),
    userName: user.name,
    userDisplayName: user.name,
    timeout: TIMEOUT,
    excludeCredentials: await db.selectFrom('passkeys').select('id').where('user_id', '=', user.id).execute(),
    authenticatorSelection: { residentKey: 'required', userVerification: 'preferred' },
  })
  await remember(context, options.challenge, user.id)
  return options
}

/** Returns the new passkey, for the caller to store. */
export async function verifyPasskeyRegistration(
  context: Context,
  response: RegistrationResponseJSON,
): Promise<Insertable<Tables['passkeys']>> {
  const { challenge, user_id } = await redeem(context, response)
  const { registrationInfo } = await refusing(() =>
    verifyRegistrationResponse({ response, ...expected(context.origin, challenge) }),
  )
  if (registrationInfo === undefined || user_id === null) throw new HttpError(400, 'The passkey was not accepted.')
  const { id, publicKey, counter } = registrationInfo.credential
  if (await passkeyNamed(context, id))
    throw new HttpError(409, 'This passkey already belongs to an account. Sign in with it.')
  const made = { created_at: new Date(context.school.now()), browser: describeBrowser(context.request) }
  return { id, user_id, public_key: publicKey, counter, ...made }
}

const passkeyNamed = ({ school }: Context, id: string) =>
  school.db.selectFrom('passkeys').selectAll().where('id', '=', id).executeTakeFirst()

export async function authenticationOptions(context: Context): Promise<object> {
  const options = await generateAuthenticationOptions({ rpID: new URL(context.origin).hostname, timeout: TIMEOUT })
  await remember(context, options.challenge, null)
  return options
}

/** Returns the account whose passkey has signed the response. */
export async function authenticatePasskey(context: Context, response: AuthenticationResponseJSON): Promise<string> {
  const { challenge } = await redeem(context, response)
  const passkey = await passkeyNamed(context, response.id)
  if (passkey === undefined)
    throw new HttpError(400, 'That passkey is not registered with this school. Choose another, or sign in another way.')
  const credential = { id: passkey.id, publicKey: new Uint8Array(passkey.public_key), counter: passkey.counter }
  const { verified, authenticationInfo } = await refusing(() =>
    verifyAuthenticationResponse({ response, credential, ...expected(context.origin, challenge) }),
  )
  if (!verified) throw new HttpError(400, 'The passkey was not accepted.')
  const use = { counter: authenticationInfo.newCounter, used_at: new Date(context.school.now()) }
  await context.school.db.updateTable('passkeys').set(use).where('id', '=', passkey.id).execute()
  return passkey.user_id
}
