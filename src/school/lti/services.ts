import * as z from 'zod/mini'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'
import { signJwt } from './key.ts'
import { splitSiteList } from './platforms.ts'
import {
  SERVICE_ADVICE,
  TOKEN_ADVICE,
  UnreachableError,
  responseToPlatformError,
  type Advice,
} from './platform-errors.ts'
import type { Platform } from './tables.ts'

export const SCOPES = {
  score: 'https://purl.imsglobal.org/spec/lti-ags/scope/score',
  columns: 'https://purl.imsglobal.org/spec/lti-ags/scope/lineitem',
  readColumns: 'https://purl.imsglobal.org/spec/lti-ags/scope/lineitem.readonly',
  readResults: 'https://purl.imsglobal.org/spec/lti-ags/scope/result.readonly',
  roster: 'https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly',
}

const TIMEOUT_MS = 20_000
const MAX_PAGES = 200

/** The address of a line item's scores or results. Moodle's line items have a query. */
export const toServiceUrl = (lineItem: string, service: 'scores' | 'results'): string =>
  lineItem.replace(/\/?(\?|$)/, `/${service}$1`)

/** [SC44] Throws unless the owner has registered the origin of `url` as one of the platform's. */
export function assertRegisteredOrigin({ site }: Platform, url: string, status: 400 | 502): void {
  const origin = URL.parse(url)?.origin ?? 'an invalid address'
  if (splitSiteList(site).some((one) => new URL(one).origin === origin)) return
  throw new HttpError(
    status,
    `The platform gave the address ${origin}, but is registered as ${site}. If both belong to the platform, the school’s owner can add that address to the registration.`,
  )
}

/** [SC44] Calls an address that the owner has registered. A redirect could lead anywhere, so it counts as an error. */
async function call(url: string, init: RequestInit & { headers: object }, advice: Advice): Promise<Response> {
  const { host } = new URL(url)
  const response = await fetch(url, {
    ...init,
    headers: { ...init.headers, 'user-agent': 'Faultline' },
    redirect: 'manual',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).catch(() => {
    throw new UnreachableError(host)
  })
  if (!response.ok) throw await responseToPlatformError(host, response, advice)
  return response
}

async function jsonOf<T>(response: Response, schema: z.ZodMiniType<T>, what: string): Promise<T> {
  const { data } = schema.safeParse(await response.json().catch(() => null))
  if (data === undefined) throw new HttpError(502, `The platform’s response is not ${what}.`)
  return data
}

const grantSchema = z.object({ access_token: z.string(), expires_in: z.optional(z.coerce.number()) })

/** Access tokens, by the registration and the scope. */
const tokens = new Map<string, { token: string; until: number }>()

async function newToken(school: School, { client_id, token_url, audience }: Platform, scope: string) {
  const body = new URLSearchParams({
    grant_type: 'client_credentials',
    client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
    client_assertion: await signJwt(school, { iss: client_id, sub: client_id, aud: audience || token_url }),
    scope,
  })
  const response = await call(token_url, { method: 'POST', headers: {}, body }, TOKEN_ADVICE)
  const { access_token, expires_in = 0 } = await jsonOf(response, grantSchema, 'an access token')
  return { token: access_token, until: school.now() + (expires_in - 60) * 1000 }
}

/** With a body, it is a POST. `type`: the media type of the body or the response. */
interface ServiceCall {
  url: string
  scope: string
  type: string
  body?: object
  advice?: Advice
}

export async function callService(school: School, platform: Platform, request: ServiceCall): Promise<Response> {
  const { url, scope, type, body, advice } = request
  assertRegisteredOrigin(platform, url, 502)
  const name = JSON.stringify([platform, scope])
  if ((tokens.get(name)?.until ?? 0) <= school.now()) tokens.set(name, await newToken(school, platform, scope))
  const headers = { authorization: `Bearer ${tokens.get(name)!.token}`, [body ? 'content-type' : 'accept']: type }
  const init = { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) }
  try {
    return await call(url, init, { ...SERVICE_ADVICE, ...advice })
  } catch (error) {
    // The platform may have revoked the token.
    tokens.delete(name)
    throw error
  }
}

/** Reads every page of a list. `what`: its name in messages. */
export async function fetchAllPages<Page>(
  school: School,
  platform: Platform,
  request: ServiceCall,
  schema: z.ZodMiniType<Page>,
  what: string,
): Promise<Page[]> {
  const pages: Page[] = []
  for (let url: string | undefined = request.url; url !== undefined;) {
    if (pages.length === MAX_PAGES)
      throw new HttpError(502, `The platform has ${what} of more than ${MAX_PAGES} pages, which is the limit.`)
    const response: Response = await callService(school, platform, { ...request, url })
    pages.push(await jsonOf(response, schema, what))
    url = /<([^>]*)>\s*;\s*rel="?next\b/.exec(response.headers.get('link') ?? '')?.[1]
  }
  return pages
}
