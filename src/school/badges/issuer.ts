import type { Selectable } from 'kysely'
import type { TrustedIssuer } from '../../course/certify/check-badge.ts'
import { dateText, type IssuerProfile } from '../../course/certify/credential.ts'
import { makeKey, unlockSigningKey, type Sign } from '../../course/certify/signing.ts'
import { deriveBrandColours, type Branding } from '../../grading/certify/issuer-settings.ts'
import type { Call } from '../http/route.ts'
import type { School } from '../school.ts'
import type { BadgeTables } from './tables.ts'

/** Where a school serves what `faultline certify` writes into an issuer's public folder. */
export const PUBLIC_FOLDER = '/certificates'
export const KEY_FILE = 'keys/1.json'

/** A school starts without anybody to type a passphrase, so its key is only as secret as its database. */
const PASSPHRASE = 'school'

export const BRANDING: Branding = { colours: deriveBrandColours() }

type Asked = Pick<Call, 'school' | 'origin'>

/** The issuer is named after the school's host, which is all that a verifier can confirm about it. */
export function buildIssuerProfile(origin: string): IssuerProfile {
  const url = origin + PUBLIC_FOLDER
  return { id: `${url}/issuer.json`, name: new URL(origin).hostname, url, statusList: `${url}/revoked.jwt` }
}

interface Key {
  published: TrustedIssuer['keys'][number]
  sign: Sign
}

/** By origin. Unlocking a key is slow by design. */
const keysOfSchools = new WeakMap<School, Map<string, Promise<Key>>>()

/** [SC27] Returns the school's signing key, which is made at first use. Do not call it within a transaction. */
export function getOrCreateSigningKey({ school, origin }: Asked): Promise<Key> {
  const keys = keysOfSchools.get(school) ?? new Map<string, Promise<Key>>()
  const key = keys.get(origin) ?? loadKey(school, buildIssuerProfile(origin).url)
  keysOfSchools.set(school, keys.set(origin, key))
  key.catch(() => keys.delete(origin))
  return key
}

const publishedKey = ({ url, jwk, created_at }: Selectable<BadgeTables['issuers']>): Key['published'] => ({
  kid: `${url}/${KEY_FILE}`,
  jwk,
  from: dateText(created_at),
})

async function loadKey({ db, now }: School, url: string): Promise<Key> {
  const stored = db.selectFrom('issuers').selectAll().where('url', '=', url)
  if ((await stored.executeTakeFirst()) === undefined) {
    const { jwk, locked } = await makeKey(PASSPHRASE)
    // If another process was faster, its key counts.
    await db
      .insertInto('issuers')
      .values({ url, jwk: JSON.stringify(jwk), locked, created_at: new Date(now()) })
      .onConflict((earlier) => earlier.doNothing())
      .execute()
  }
  const row = await stored.executeTakeFirstOrThrow()
  const published = publishedKey(row)
  return { published, sign: await unlockSigningKey(row.locked, PASSPHRASE, published.kid) }
}

/** [SC68] The other addresses at which the school has had a key, the earliest first. */
async function earlierAddresses({ school, origin }: Asked): Promise<{ origin: string; key: Key['published'] }[]> {
  const others = school.db.selectFrom('issuers').selectAll().where('url', '!=', buildIssuerProfile(origin).url)
  const rows = await others.orderBy('created_at').orderBy('url').execute()
  return rows.map((row) => ({ origin: new URL(row.url).origin, key: publishedKey(row) }))
}

/**
 * [SC68] Other verifiers fetch the key and the status list from the address in a badge. If an earlier host name still
 * leads to the school, a request for that name is for the issuer that the school was there.
 */
export async function resolveRequestedIssuer({
  school,
  origin,
  request,
}: Asked & Pick<Call, 'request'>): Promise<Asked> {
  const { host } = new URL(request.url)
  const origins = [origin, ...(await earlierAddresses({ school, origin })).map((one) => one.origin)]
  // Behind a proxy that does not pass the name on, every request is for localhost, where the school may have begun.
  const asked = origins.find((one) => one === `https://${host}`)
  return { school, origin: asked ?? origin }
}

/** [SC29] The badges that are no longer valid. Deleting an account withdraws its badges, or nobody could revoke them. */
export async function invalidBadges({ db }: School): Promise<{ id: string; index: number; reason: string }[]> {
  const rows = await db
    .selectFrom('badge_statuses')
    .leftJoin('badges', 'badges.id', 'badge_statuses.id')
    .select(['badge_statuses.id', 'status_index', 'revoked'])
    .where((is) => is.or([is('revoked', 'is not', null), is('token', 'is', null)]))
    .orderBy('status_index')
    .execute()
  return rows.map(({ id, status_index, revoked }) => ({
    id: `urn:uuid:${id}`,
    index: status_index,
    reason: revoked ?? 'Its holder has withdrawn it.',
  }))
}

/** The content of issuer.json. */
export async function buildTrustedIssuer(asked: Asked): Promise<TrustedIssuer> {
  const { id, name } = buildIssuerProfile(asked.origin)
  const badges = Object.fromEntries((await invalidBadges(asked.school)).map((one) => [one.id, one.reason]))
  const revoked = { at: dateText(new Date(asked.school.now())), badges }
  const earlier = await earlierAddresses(asked)
  const former = earlier.length > 0 && { formerIds: earlier.map(({ origin }) => buildIssuerProfile(origin).id) }
  const keys = [...earlier.map(({ key }) => key), (await getOrCreateSigningKey(asked)).published]
  return { format: 'faultline-issuer', version: 1, id, ...former, name, keys, revoked }
}
