import * as z from 'zod/mini'
import type { ProviderLogin } from '../../../contract/school-accounts.ts'
import type { SignInResponse } from '../../../contract/school.ts'
import { codeField } from '../../classes/invitations.ts'
import { HttpError, route, type Call } from '../../http/route.ts'
import { MINUTE } from '../../limits.ts'
import type { School } from '../../school.ts'
import { hashOf, newSecret } from '../../secrets.ts'
import { isShortField, signIn } from '../sessions.ts'
import { removeSignInMethod } from '../sign-in-methods.ts'
import { listDomains } from './claims.ts'
import { authorisationUrl, CALLBACK, exchangeCodeForIdentity, describeOidcError } from './client.ts'
import { accountLinkedTo, joinWithIdentity, linkIdentity } from './identities.ts'

/** `response`: the query with which the provider has sent the browser back, in Base64. */
const returnFields = { proof: z.string(), response: z.string() }

/** How far the provider's clock may be behind the school's. */
const CLOCK_SKEW = MINUTE

async function providerOf({ db }: School) {
  const provider = await db.selectFrom('oidc_provider').selectAll().executeTakeFirst()
  if (provider === undefined) throw new HttpError(404, 'This school has no college sign-in. Sign in another way.')
  return provider
}

function failed({ log }: School, name: string, error: unknown): never {
  const reason = describeOidcError(error)
  log.warn({ reason }, 'a sign-in at the OpenID provider failed')
  throw new HttpError(400, `Signing in with ${name} failed: ${reason}. Try again, or tell the school’s owner.`)
}

/** `session_hash`: the session whose account is to be linked, or null to sign in. `isShared`: the computer is. */
async function begin(
  { school, origin }: Pick<Call, 'school' | 'origin'>,
  session_hash: string | null,
  isShared: boolean,
): Promise<ProviderLogin> {
  const { db, now } = school
  const provider = await providerOf(school)
  const [proof, checks] = [newSecret(), { state: newSecret(), nonce: newSecret(), code_verifier: newSecret() }]
  const isFresh = isShared || session_hash !== null
  const url = await authorisationUrl(provider, origin, checks, isFresh).catch((error: unknown) =>
    failed(school, provider.name, error),
  )
  await db.deleteFrom('oidc_logins').where('expires_at', '<=', new Date(now())).execute()
  await db
    .insertInto('oidc_logins')
    .values({
      ...checks,
      proof_hash: hashOf(proof),
      session_hash,
      fresh_since: isShared ? new Date(now()) : null,
      expires_at: new Date(now() + 10 * MINUTE),
    })
    .execute()
  return { url, proof }
}

/** Uses up a login. It takes both the proof of the tab that began it and the response that this tab has brought. */
async function finish(
  { school, origin, body }: Pick<Call, 'school' | 'origin'> & { body: { proof: string; response: string } },
  session_hash: string | null,
): ReturnType<typeof exchangeCodeForIdentity> {
  const login = await school.db
    .deleteFrom('oidc_logins')
    .where('proof_hash', '=', hashOf(body.proof))
    .where('expires_at', '>', new Date(school.now()))
    .returningAll()
    .executeTakeFirst()
  if (login === undefined || login.session_hash !== session_hash)
    throw new HttpError(410, 'This sign-in has expired, or began in another tab. Sign in again.')
  const provider = await providerOf(school)
  const { name } = provider
  const query = Buffer.from(body.response, 'base64url').toString()
  const identity = await exchangeCodeForIdentity(provider, origin, login, query).catch((error: unknown) =>
    failed(school, name, error),
  )
  if (login.fresh_since && (identity.authenticatedAt ?? Infinity) < login.fresh_since.getTime() - CLOCK_SKEW)
    throw new HttpError(
      403,
      `Somebody was already signed in to ${name} in this browser, and on a shared computer that may not be you. ` +
        `Sign out of ${name}, then try again here.`,
    )
  if (provider.is_domain_required && !identity.isInDomain) {
    if (identity.userInfoProblem) failed(school, name, new Error(identity.userInfoProblem))
    const domains = listDomains(provider).join(' or ')
    throw new HttpError(403, `This school admits only accounts from ${domains}. Sign in again with such an account.`)
  }
  return identity
}

/** [SC71] OpenID Connect's authorisation code flow: to sign in or join, and to link an account. */
export const OIDC_ROUTES = [
  route({
    method: 'POST',
    path: '/api/oidc/logins',
    access: 'anyone',
    body: z.object({ isShort: isShortField }),
    handle: (call) => begin(call, null, call.body.isShort),
  }),
  route({
    method: 'GET',
    path: CALLBACK,
    access: 'anyone',
    // Only the page has the tab's proof, so it takes over.
    async handle({ origin, request }) {
      const response = Buffer.from(new URL(request.url).search.slice(1)).toString('base64url')
      return new Response(null, { status: 303, headers: { location: `${origin}/#/school/oidc/${response}` } })
    },
  }),
  route({
    method: 'POST',
    path: '/api/sessions/oidc',
    access: 'anyone',
    body: z.object({ ...returnFields, code: z.optional(codeField), isShort: isShortField }),
    async handle(call): Promise<SignInResponse> {
      const { school, body } = call
      const identity = await finish(call, null)
      // Signing in needs only the ID token, but a place in a class depends on the details.
      if (body.code !== undefined && identity.userInfoProblem)
        failed(school, (await providerOf(school)).name, new Error(identity.userInfoProblem))
      return school.db.transaction().execute(async (db) => {
        const user = await (body.code === undefined
          ? accountLinkedTo(db, identity)
          : joinWithIdentity(school, db, body.code, identity))
        if (user !== undefined) return signIn(db, user, school.now(), body)
        throw new HttpError(
          404,
          'No account here is linked to this sign-in. If you are new, open your invitation link. Otherwise, sign in ' +
            'another way, and link it under Signing in.',
        )
      })
    },
  }),
  route({
    method: 'POST',
    path: '/api/account/oidc/logins',
    access: 'signed-in',
    needsFreshSignIn: true,
    async handle(call) {
      const session = call.school.db.selectFrom('sessions').select('is_short').where('hash', '=', call.caller.session)
      return begin(call, call.caller.session, (await session.executeTakeFirstOrThrow()).is_short)
    },
  }),
  route({
    method: 'PUT',
    path: '/api/account/oidc',
    access: 'signed-in',
    body: z.object(returnFields),
    async handle(call) {
      const identity = await finish(call, call.caller.session)
      await call.school.db.transaction().execute((db) => linkIdentity(db, call.caller.id, identity))
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/account/oidc',
    access: 'signed-in',
    needsFreshSignIn: true,
    handle: (call) =>
      removeSignInMethod(call, (db) =>
        db.deleteFrom('oidc_identities').where('user_id', '=', call.caller.id).execute(),
      ),
  }),
]
