import * as z from 'zod/mini'
import type { LaunchResult, Login } from '../../contract/school-lti.ts'
import { HttpError, route, type Call } from '../http/route.ts'
import { MINUTE } from '../limits.ts'
import { hashOf, newSecret } from '../secrets.ts'
import { offerLessons } from './deep-linking.ts'
import { signInFromLaunch } from './sign-in.ts'
import { refusedLaunch, verifyLaunchToken } from './launch-message.ts'
import { loadPlatform } from './platforms.ts'

const SECRET = /^[\w-]{43}$/

const formOf = async (request: Request): Promise<URLSearchParams> =>
  request.method === 'GET' ? new URL(request.url).searchParams : new URLSearchParams(await request.text())

const toPage = (origin: string, path: string): Response =>
  new Response(null, { status: 303, headers: { location: `${origin}/#/school/lti/${path}` } })

/** Only a page can keep a secret in a frame that gets no cookies, so the page begins the login. */
const toLoginPage = async ({ origin, request }: Call): Promise<Response> =>
  toPage(origin, `login/${Buffer.from(String(await formOf(request))).toString('base64url')}`)

/** [SC41] OpenID Connect's login by a third party, in the order of its steps. */
export const LAUNCH_ROUTES = [
  route({ method: 'GET', path: '/lti/login', access: 'anyone', handle: toLoginPage }),
  route({ method: 'POST', path: '/lti/login', access: 'anyone', handle: toLoginPage }),
  route({
    method: 'POST',
    path: '/api/lti/logins',
    access: 'anyone',
    body: z.object({ request: z.string() }),
    async handle({ school: { db, now }, origin, body }): Promise<Login> {
      const form = new URLSearchParams(Buffer.from(body.request, 'base64url').toString())
      const [issuer, client] = [form.get('iss'), form.get('client_id')]
      const [platform, other] = (await db.selectFrom('lti_platforms').selectAll().execute()).filter(
        (one) => one.issuer === issuer && (client === null || one.client_id === client),
      )
      if (platform === undefined || other !== undefined)
        throw new HttpError(
          404,
          `This platform is not registered. Give the school’s owner its issuer (${issuer ?? 'none'}) and client ID (${client ?? 'none'}).`,
        )
      const [state, nonce, proof] = [newSecret(), newSecret(), newSecret()]
      const expires_at = new Date(now() + 10 * MINUTE)
      await db.deleteFrom('lti_logins').where('expires_at', '<=', new Date(now())).execute()
      await db
        .insertInto('lti_logins')
        .values({ state, nonce, proof_hash: hashOf(proof), platform_id: platform.id, expires_at })
        .execute()
      const url = new URL(platform.auth_url)
      const query = {
        scope: 'openid',
        response_type: 'id_token',
        response_mode: 'form_post',
        prompt: 'none',
        client_id: platform.client_id,
        redirect_uri: `${origin}/lti/launch`,
        login_hint: form.get('login_hint'),
        lti_message_hint: form.get('lti_message_hint'),
        state,
        nonce,
      }
      for (const [name, value] of Object.entries(query)) if (value !== null) url.searchParams.set(name, value)
      return { url: url.href, state, proof }
    },
  }),
  route({
    method: 'POST',
    path: '/lti/launch',
    access: 'anyone',
    async handle({ school, origin, request }) {
      const form = await formOf(request)
      const state = SECRET.exec(form.get('state') ?? '')?.[0] ?? 'none'
      // The page gets this receipt, and the login needs it. So whoever began the login cannot finish it with the
      // response that another browser has brought.
      const receipt = newSecret()
      const response = JSON.stringify({ ...Object.fromEntries(form), receipt: hashOf(receipt) })
      const login = school.db.updateTable('lti_logins').set({ response }).where('state', '=', state)
      await login.where('response', 'is', null).execute()
      return toPage(origin, `launch/${state}/${receipt}`)
    },
  }),
  route({
    method: 'POST',
    path: '/api/lti/launches',
    access: 'anyone',
    body: z.object({ proof: z.string(), state: z.string().check(z.regex(/^[\w-]+$/)), receipt: z.string() }),
    async handle({ school, body }): Promise<LaunchResult> {
      const login = await school.db
        .deleteFrom('lti_logins')
        .where('state', '=', body.state)
        .where('proof_hash', '=', hashOf(body.proof))
        .where('expires_at', '>', new Date(school.now()))
        .returningAll()
        .executeTakeFirst()
      if (login?.response?.['receipt'] !== hashOf(body.receipt))
        throw new HttpError(410, 'This sign-in has expired, or began in another tab. Open the activity again.')
      const { id_token, error = 'no reason', error_description = error } = login.response
      if (id_token === undefined) throw refusedLaunch(`it does not identify you (${error_description})`)
      const platform = await loadPlatform(school.db, login.platform_id)
      const message = await verifyLaunchToken(platform, id_token, login.nonce, school.now())
      return message.message_type === 'LtiDeepLinkingRequest'
        ? { choice: await offerLessons(school, platform, message) }
        : signInFromLaunch(school, platform, message)
    },
  }),
]
