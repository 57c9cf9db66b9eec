import * as z from 'zod/mini'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'
import { signed } from './key.ts'
import type { Platform } from './tables.ts'

export const SCOPES = {
  score: 'https://purl.imsglobal.org/spec/lti-ags/scope/score',
  roster: 'https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly',
}

const TIMEOUT_MS = 20_000

export const isAtSite = ({ site }: Platform, url: string): boolean => URL.parse(url)?.origin === new URL(site).origin

/** [SC44] Calls an address that the owner has registered. A redirect could lead anywhere, so it counts as an error. */
async function call(url: string, init: RequestInit & { headers: Record<string, string> }): Promise<Response> {
  const { host } = new URL(url)
  const response = await fetch(url, {
    ...init,
    headers: { ...init.headers, 'user-agent': 'Faultline' },
    redirect: 'manual',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).catch(() => {
    throw new HttpError(502, `${host} cannot be reached.`)
  })
  if (response.ok) return response
  const text = (await response.text().catch(() => '')).replaceAll(/[\s\p{Cc}]+/gu, ' ').trim()
  const reason = text === '' || text.startsWith('<') ? '.' : `: ${text.slice(0, 200).toWellFormed()}`
  throw new HttpError(502, `${host} responded with ${response.status}${reason}`)
}

export async function jsonOf<T>(response: Response, schema: z.ZodMiniType<T>, what: string): Promise<T> {
  const { data } = schema.safeParse(await response.json().catch(() => null))
  if (data === undefined) throw new HttpError(502, `The platform’s response is not ${what}.`)
  return data
}

const grantSchema = z.object({ access_token: z.string(), expires_in: z.optional(z.coerce.number()) })

/** Access tokens, by the registration and the scope. */
const tokens = new Map<string, { token: string; until: number }>()

async function newToken(school: School, { client_id, token_url }: Platform, scope: string) {
  const body = new URLSearchParams({
    grant_type: 'client_credentials',
    client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
    client_assertion: await signed(school, { iss: client_id, sub: client_id, aud: token_url }),
    scope,
  })
  const response = await call(token_url, { method: 'POST', headers: {}, body })
  const { access_token, expires_in = 0 } = await jsonOf(response, grantSchema, 'an access token')
  return { token: access_token, until: school.now() + (expires_in - 60) * 1000 }
}

/** Calls one of a platform's services. With a body, it is a POST. `type`: the media type of the body or the response. */
export async function callService(
  school: School,
  platform: Platform,
  { url, scope, type, body }: { url: string; scope: string; type: string; body?: object },
): Promise<Response> {
  if (!isAtSite(platform, url))
    throw new HttpError(
      502,
      `The platform names a service at ${URL.parse(url)?.origin ?? 'an invalid address'}, but it is registered as ${platform.site}. The school’s owner can correct that.`,
    )
  const name = JSON.stringify([platform, scope])
  if ((tokens.get(name)?.until ?? 0) <= school.now()) tokens.set(name, await newToken(school, platform, scope))
  const headers = { authorization: `Bearer ${tokens.get(name)!.token}`, [body ? 'content-type' : 'accept']: type }
  try {
    return await call(url, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) })
  } catch (error) {
    // The platform may have revoked the token.
    tokens.delete(name)
    throw error
  }
}
