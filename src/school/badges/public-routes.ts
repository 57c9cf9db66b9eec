import { bakeSvg } from '../../course/certify/bake-badge.ts'
import { encryptBadge, parseNumber, publishedPath } from '../../course/certify/certificate-number.ts'
import { readToken } from '../../course/certify/check-badge.ts'
import { buildStatusList } from '../../course/certify/status-list.ts'
import { toEngraving } from '../../course/certify/wording.ts'
import { certificatePage } from '../../grading/certify/certificate.ts'
import { verifierPage } from '../../grading/certify/verifier-page.ts'
import { notFound, HttpError, route, type Call } from '../http/route.ts'
import {
  BRANDING,
  invalidBadges,
  resolveRequestedIssuer,
  KEY_FILE,
  getOrCreateSigningKey,
  buildIssuerProfile,
  PUBLIC_FOLDER,
  buildTrustedIssuer,
} from './issuer.ts'

type Asked = Call<'anyone'>

const HTML = { 'content-type': 'text/html; charset=utf-8', 'referrer-policy': 'no-referrer', 'x-robots-tag': 'noindex' }
/** Other verifiers may run in a page of another site. */
const forVerifiers = (type: string) => ({ 'content-type': type, 'access-control-allow-origin': '*' })

const file = (name: string, headers: Record<string, string>, content: (call: Asked) => Promise<string | Uint8Array>) =>
  route({
    method: 'GET',
    path: `${PUBLIC_FOLDER}/${name}`,
    access: 'anyone',
    handle: async (call) => new Response((await content(call)) as BodyInit, { headers }),
  })

async function publishedAt({ school }: Asked, path: string): Promise<{ token: string; revoked: string | null }> {
  const found = await school.db
    .selectFrom('badges')
    .innerJoin('badge_statuses', 'badge_statuses.id', 'badges.id')
    .select(['token', 'revoked'])
    .where('path', '=', path)
    .executeTakeFirst()
  if (found === undefined) throw notFound('certificate')
  return { ...found, token: found.token! }
}

/** The valid badge whose number is in the path. */
async function numbered(call: Asked): Promise<string> {
  const { token, revoked } = await publishedAt(call, await publishedPath(parseNumber(call.params['number']!) ?? ''))
  if (revoked !== null) throw new HttpError(410, `This certificate was revoked: ${revoked}`)
  return token
}

/** [SC28] What anybody may read. A badge is found only by its number, which cannot be guessed or listed. */
export const PUBLIC_BADGE_ROUTES = [
  // This is the address that a printed certificate shows.
  ...[PUBLIC_FOLDER, `${PUBLIC_FOLDER}/`].map((path) =>
    route({
      method: 'GET',
      path,
      access: 'anyone',
      handle: async ({ origin }) =>
        new Response(null, { status: 302, headers: { location: `${origin}${PUBLIC_FOLDER}/verify.html` } }),
    }),
  ),
  file('verify.html', HTML, async (call) =>
    verifierPage({
      settings: buildIssuerProfile(call.origin),
      branding: BRANDING,
      trusted: await buildTrustedIssuer(call),
    }),
  ),
  file('issuer.json', forVerifiers('application/json'), async (call) => JSON.stringify(await buildTrustedIssuer(call))),
  file(KEY_FILE, forVerifiers('application/json'), async (call) => {
    const issuer = await resolveRequestedIssuer(call)
    const { jwk, kid } = (await getOrCreateSigningKey(issuer)).published
    return JSON.stringify({ ...jwk, kid, alg: 'RS256', use: 'sig', iss: buildIssuerProfile(issuer.origin).id })
  }),
  file('revoked.jwt', forVerifiers('application/jwt'), async (call) => {
    const indexes = (await invalidBadges(call.school)).map(({ index }) => index)
    const byIndex = call.school.db.selectFrom('badge_statuses').select('status_index').orderBy('status_index', 'desc')
    const highest = (await byIndex.limit(1).execute()).map(({ status_index }) => status_index)
    const issuer = await resolveRequestedIssuer(call)
    return (await getOrCreateSigningKey(issuer)).sign(
      buildStatusList(buildIssuerProfile(issuer.origin), indexes, highest, new Date(call.school.now())),
    )
  }),
  file('badges/:file', { 'content-type': 'application/octet-stream' }, async (call) =>
    encryptBadge((await publishedAt(call, `badges/${encodeURIComponent(call.params['file']!)}`)).token),
  ),
  file(':number/certificate.html', HTML, async (call) =>
    certificatePage(await numbered(call), buildIssuerProfile(call.origin), BRANDING),
  ),
  file(':number/badge.svg', { 'content-type': 'image/svg+xml', 'content-disposition': 'attachment' }, async (call) => {
    const token = await numbered(call)
    return bakeSvg(token, toEngraving(readToken(token)!.badge), BRANDING.colours)
  }),
]
