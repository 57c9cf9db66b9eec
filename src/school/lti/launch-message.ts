import { createRemoteJWKSet, jwtVerify } from 'jose'
import * as z from 'zod/mini'
import { getErrorMessage } from '../../lib/error-message.ts'
import { HttpError } from '../http/route.ts'
import { ALGORITHM } from './key.ts'
import type { Platform } from './tables.ts'

export const CLAIM = 'https://purl.imsglobal.org/spec/lti/claim/'
export const LINKING_CLAIM = 'https://purl.imsglobal.org/spec/lti-dl/claim/'

export const idField = z.string().check(z.regex(/^[^\p{Cc}]{1,255}$/u))

/** Something that is good to know, but no reason to refuse a message. */
export const detailField = z.catch(z.optional(z.string().check(z.regex(/^[^\0]*$/))), undefined)

const messageSchema = z.object({
  sub: idField,
  name: z.nullish(z.string()),
  email: detailField,
  lis: z.catch(z.object({ person_sourcedid: detailField }), {}),
  version: z.literal('1.3.0'),
  message_type: z.enum(['LtiResourceLinkRequest', 'LtiDeepLinkingRequest']),
  deployment_id: idField,
  roles: z.array(z.string()),
  context: z.optional(z.object({ id: idField, title: z.nullish(z.string()) })),
  // PHP writes an empty object as a list.
  custom: z.catch(
    z.object({
      lesson: z.optional(z.string()),
      course_history: detailField,
      course_start: detailField,
      canvas_start: detailField,
      canvas_term_start: detailField,
    }),
    {},
  ),
  endpoint: z.optional(
    z.object({ scope: z.array(z.string()), lineitem: z.nullish(z.string()), lineitems: detailField }),
  ),
  namesroleservice: z.optional(z.object({ context_memberships_url: z.string() })),
  deep_linking_settings: z.optional(
    z.object({
      deep_link_return_url: z.string(),
      accept_types: z.array(z.string()),
      accept_multiple: z.optional(z.unknown()),
      data: z.optional(z.unknown()),
    }),
  ),
})

/** The claims of a launch. Those of LTI are named by the last segment of their URI. */
export type Message = z.infer<typeof messageSchema>

/** jose caches each set, follows no redirect, and fetches the set again when a token names an unknown key. */
const keySets = new Map<string, ReturnType<typeof createRemoteJWKSet>>()

export const refusedLaunch = (why: string): HttpError =>
  new HttpError(400, `The platform’s message was rejected: ${why}. If this happens again, tell the school’s owner.`)

/** [SC41] Returns the claims of an id_token that the platform has signed for this school and this login. */
export async function verifyLaunchToken(
  platform: Platform,
  token: string,
  nonce: string,
  now: number,
): Promise<Message> {
  const { keys_url, issuer, client_id, deployments } = platform
  if (!keySets.has(keys_url))
    keySets.set(keys_url, createRemoteJWKSet(new URL(keys_url), { headers: { 'user-agent': 'Faultline' } }))
  const { payload } = await jwtVerify(token, keySets.get(keys_url)!, {
    algorithms: [ALGORITHM],
    issuer,
    audience: client_id,
    requiredClaims: ['exp', 'iat'],
    currentDate: new Date(now),
    clockTolerance: 60,
  }).catch((error: unknown) => {
    throw refusedLaunch(`it could not be verified with the keys at ${keys_url} (${getErrorMessage(error)})`)
  })
  if (payload['nonce'] !== nonce) throw refusedLaunch('it belongs to another login')
  const audiences = [payload.aud].flat()
  if ((payload['azp'] ?? (audiences.length === 1 ? client_id : '')) !== client_id)
    throw refusedLaunch('it is meant for another tool')
  const ofLti = Object.entries(payload).flatMap(([name, value]) => {
    const short = /^https:\/\/purl\.imsglobal\.org\/spec\/lti(?:-ags|-nrps|-dl)?\/claim\/(\w+)$/.exec(name)?.[1]
    return short === undefined ? [] : [[short, value] as const]
  })
  const claims = { ...Object.fromEntries(ofLti), sub: payload.sub, name: payload['name'], email: payload['email'] }
  const { data, error } = messageSchema.safeParse(claims)
  if (error) throw refusedLaunch(`its claim ${error.issues[0]!.path.join('.')} is missing or not supported`)
  if (!deployments.split(/[\s,]+/).includes(data.deployment_id))
    throw refusedLaunch(`the deployment ${data.deployment_id} is not registered`)
  return data
}
