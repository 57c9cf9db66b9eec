import { computeCertificateNumber } from '../../course/certify/certificate-number.ts'
import type { Achievement } from './achievements.ts'
import { listMissingLessons, type Learner } from './awards.ts'
import { isBadgeForAchievement, type EarlierBadge } from './badge-history.ts'
import type { IssuerFolder } from './issuer-folder.ts'
import { hasRevokedKey } from './register.ts'

/**
 * [GR14] Describes a learner's valid badges that their grades no longer support. A lesson without a grade is no evidence,
 * because results may cover only some lessons, or the badge may be older than the lesson.
 */
export function describeUnearnedBadges(
  learner: Learner,
  history: readonly EarlierBadge[],
  achievements: readonly Achievement[],
  { pass, issuer }: { pass: number; issuer: IssuerFolder },
): Promise<string[]> {
  const valid = history.filter(
    ({ entry, isCertain }) => isCertain && entry.revoked === undefined && !hasRevokedKey(entry, issuer.trusted),
  )
  return Promise.all(
    valid.flatMap((one) => {
      const achievement = achievements.find((other) => isBadgeForAchievement(one, other))
      const named = new Set([...one.badge.results, ...one.badge.evidence].map(({ name }) => name))
      const failed = (achievement ? listMissingLessons(learner, achievement, pass, []) : []).find(
        ({ isGraded, title }) => isGraded && (achievement!.lessons.length === 1 || named.has(title)),
      )
      if (!failed) return []
      return computeCertificateNumber(one.entry.token).then(
        (number) =>
          `${learner.learner} has a valid badge for ${one.badge.name}, but no longer passes "${failed.title}" (${failed.reason}). ` +
          `Revoke it with \`npx faultline issuer revoke ${issuer.dir} ${number} --reason TEXT\`, or restore the points with an override in grading.yaml.`,
      )
    }),
  )
}
