import * as z from 'zod/mini'
import type { Registration } from '../../contract/school-lti.ts'
import type { Db } from '../database/tables.ts'
import { requireUuid, route } from '../http/route.ts'
import type { Platform } from './tables.ts'
import { isSecure } from '../http/fields.ts'

export const loadPlatform = (db: Db, id: string): Promise<Platform> =>
  db.selectFrom('lti_platforms').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

/**
 * [SC42] Within a realm, the same id means the same person or course. Open edX has a client id for each activity, so
 * that is left out. Every Canvas has the same issuer by default, so the place of its keys is included.
 */
export const computePlatformRealm = ({ issuer, keys_url }: Platform): string => `${issuer} ${new URL(keys_url).origin}`

export const splitSiteList = (site: string): string[] => site.split(/[\s,]+/).filter((one) => one !== '')

const text = z.string().check(z.trim(), z.regex(/^[ -~]{1,2000}$/, 'Fill in every field, as the platform shows it.'))
const HTTPS = 'Each address must begin with https://.'
const address = text.check(z.refine(isSecure, HTTPS))
const addresses = text.check(
  z.refine((all) => splitSiteList(all).length > 0 && splitSiteList(all).every(isSecure), HTTPS),
)
const audienceField = z
  .string()
  .check(z.trim(), z.regex(/^[ -~]{0,2000}$/, 'Copy the audience as the platform shows it.'))

/** [SC40] The platforms that the school trusts. */
export const PLATFORM_ROUTES = [
  route({
    method: 'GET',
    path: '/api/lti/platforms',
    access: 'owner',
    handle: ({ school }): Promise<(Registration & { id: string })[]> =>
      school.db
        .selectFrom('lti_platforms')
        .select(['id', 'site', 'issuer', 'client_id as clientId', 'deployments', 'audience'])
        .select(['auth_url as authUrl', 'token_url as tokenUrl', 'keys_url as keysUrl'])
        .orderBy('site')
        .orderBy('client_id')
        .execute(),
  }),
  route({
    method: 'POST',
    path: '/api/lti/platforms',
    access: 'owner',
    body: z.object({
      site: addresses,
      issuer: text,
      clientId: text,
      deployments: text,
      authUrl: address,
      tokenUrl: address,
      keysUrl: address,
      audience: z._default(audienceField, ''),
    }),
    async handle({ school, body: { site, issuer, clientId, deployments, authUrl, tokenUrl, keysUrl, audience } }) {
      const rest = { site, deployments, audience, auth_url: authUrl, token_url: tokenUrl, keys_url: keysUrl }
      await school.db
        .insertInto('lti_platforms')
        .values({ issuer, client_id: clientId, ...rest })
        .onConflict((earlier) => earlier.columns(['issuer', 'client_id']).doUpdateSet(rest))
        .execute()
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/lti/platforms/:platform',
    access: 'owner',
    async handle({ school, params }) {
      await school.db
        .deleteFrom('lti_platforms')
        .where('id', '=', requireUuid(params['platform'], 'platform'))
        .execute()
    },
  }),
]
