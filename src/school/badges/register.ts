import type { IssuedBadge } from '../../contract/school-teach.ts'
import { buildVerifyUrl, computeCertificateNumber } from '../../course/certify/certificate-number.ts'
import type { Db } from '../database/tables.ts'
import { buildIssuerProfile } from './issuer.ts'

export interface RegisteredBadge extends IssuedBadge {
  achievement: string
}

/** The badges of a learner or of a class, the latest first. */
export async function listIssuedBadges(
  db: Db,
  origin: string,
  whose: { user_id: string } | { class_id: string },
): Promise<RegisteredBadge[]> {
  const rows = await db
    .selectFrom('badges')
    .innerJoin('badge_statuses', 'badge_statuses.id', 'badges.id')
    .innerJoin('users', 'users.id', 'user_id')
    .selectAll('badges')
    .select(['name', 'revoked'])
    .where((is) => is.and(whose))
    .orderBy('issued_at', 'desc')
    .execute()
  return Promise.all(
    rows.map(async ({ id, achievement, title, revoked, token, ...row }) => ({
      id,
      achievement,
      title,
      revoked,
      classId: row.class_id,
      holder: row.name,
      issued: row.issued_at.getTime(),
      isReplaceable: row.is_replaceable,
      links: token === null ? null : linksTo(buildIssuerProfile(origin).url, await computeCertificateNumber(token)),
    })),
  )
}

const linksTo = (url: string, number: string): IssuedBadge['links'] => ({
  verify: buildVerifyUrl(url, number),
  certificate: `${url}/${number}/certificate.html`,
  badge: `${url}/${number}/badge.svg`,
})
