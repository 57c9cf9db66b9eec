import * as z from 'zod/mini'
import type { Provider } from '../../../contract/school-accounts.ts'
import { nameField, isSecure } from '../../http/fields.ts'
import { HttpError, route } from '../../http/route.ts'
import { discoverIssuer, describeOidcError } from './client.ts'

/** An application in Entra ID that has its own signing key finds it only with this query. */
const isIssuer = (text: string): boolean => isSecure(text) && /^[^?#]*(\?appid=[\w-]+)?$/.test(text)

const DOMAINS = /^(([a-z\d-]+\.)+[a-z\d-]+( |$))*$/

const line = (what: string) =>
  z.string().check(z.trim(), z.regex(/^[ -~]{0,2000}$/, `The ${what} can have only printable ASCII characters.`))

const registration = z.object({
  name: nameField,
  issuer: line('issuer').check(
    z.overwrite((text) => text.replace(/\/\.well-known\/openid-configuration(?=\?|$)/, '')),
    z.refine(isIssuer, 'The issuer must be an https:// address, with no query except ?appid=.'),
  ),
  clientId: line('client ID').check(z.minLength(1, 'Type the client ID.')),
  /** '' keeps the stored one. */
  clientSecret: z._default(line('client secret'), ''),
  scopes: z._default(line('scopes'), ''),
  numberClaim: z._default(line('claim'), ''),
  domains: z._default(
    line('domains').check(
      z.overwrite((text) =>
        (text.toLowerCase().match(/[^\s,;]+/g) ?? []).map((one) => one.replace(/^@/, '')).join(' '),
      ),
      z.regex(DOMAINS, 'Type domains such as college.example, separated by spaces.'),
    ),
    '',
  ),
  isDomainRequired: z._default(z.boolean(), false),
})

const withoutSlash = (address: string): string => address.replace(/\/$/, '')

/** [SC71] The owner registers the college's OpenID provider. */
export const PROVIDER_ROUTES = [
  route({
    method: 'GET',
    path: '/api/oidc',
    access: 'anyone',
    handle: async ({ school }): Promise<Pick<Provider, 'name'> | null> =>
      (await school.db.selectFrom('oidc_provider').select('name').executeTakeFirst()) ?? null,
  }),
  route({
    method: 'GET',
    path: '/api/oidc/provider',
    access: 'owner',
    async handle({ school }): Promise<Provider | null> {
      const row = await school.db.selectFrom('oidc_provider').selectAll().executeTakeFirst()
      if (row === undefined) return null
      return {
        name: row.name,
        issuer: row.issuer + row.discovery_query,
        clientId: row.client_id,
        scopes: row.scopes,
        numberClaim: row.number_claim,
        domains: row.domains,
        isDomainRequired: row.is_domain_required,
      }
    },
  }),
  route({
    method: 'PUT',
    path: '/api/oidc/provider',
    access: 'owner',
    body: registration,
    async handle({ school: { db, log }, caller, body }) {
      if (body.isDomainRequired && body.domains === '')
        throw new HttpError(422, 'Enter the college’s domains, or admit accounts from any domain.')
      const [typed = '', discovery_query = ''] = body.issuer.split(/(?=\?)/)
      const earlier = await db.selectFrom('oidc_provider').selectAll().executeTakeFirst()
      // Otherwise an owner could read the secret, by having it sent to an issuer of their own.
      const isSame = earlier?.client_id === body.clientId && withoutSlash(earlier.issuer) === withoutSlash(typed)
      const client_secret = body.clientSecret || (isSame ? earlier.client_secret : '')
      if (client_secret === '') throw new HttpError(422, 'Type the client secret for this issuer and client ID.')
      const client = { issuer: typed, discovery_query, client_id: body.clientId, client_secret }
      const issuer = await discoverIssuer(client).catch((error: unknown) => {
        throw new HttpError(
          422,
          `No OpenID provider was found at this address: ${describeOidcError(error)}. Check the issuer.`,
        )
      })
      if (withoutSlash(issuer) !== withoutSlash(typed))
        throw new HttpError(422, `The provider reports its issuer as ${issuer}. Enter exactly that issuer.`)
      const row = {
        ...client,
        issuer,
        name: body.name,
        scopes: body.scopes,
        number_claim: body.numberClaim,
        domains: body.domains,
        is_domain_required: body.isDomainRequired,
      }
      await db
        .insertInto('oidc_provider')
        .values(row)
        .onConflict((one) => one.column('is_only').doUpdateSet(row))
        .execute()
      log.warn({ user: caller.id, issuer }, 'an owner registered an OpenID provider')
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/oidc/provider',
    access: 'owner',
    handle: async ({ school }) => void (await school.db.deleteFrom('oidc_provider').execute()),
  }),
]
