import type { Badge, TrustedIssuer } from '../../course/certify/check-badge.ts'
import { isWithin, type Achievement } from './achievements.ts'
import type { AwardDetails } from './awards.ts'
import { isBadgeForAchievement, type EarlierBadge } from './badge-history.ts'
import { holderName } from './holder-names.ts'
import { hasRevokedKey } from './register.ts'

/** What to do for a learner who has earned a badge. */
export type BadgeDecision =
  /** `replaces`: earlier badges that the new one supersedes. Those that are still valid get revoked. */
  | { action: 'sign'; replaces: EarlierBadge[]; note: string }
  /** `change`: how a badge signed today would differ, or ''. */
  | { action: 'keep'; kept: EarlierBadge; change: string }
  /** `valid`: a badge for the same achievement that was not revoked. */
  | { action: 'withhold'; revoked: EarlierBadge; valid: EarlierBadge | undefined }
  | { action: 'misnamed'; kept: EarlierBadge }

export interface Candidate {
  name: string
  email: string | undefined
  achievement: Achievement
  earned: AwardDetails
  history: readonly EarlierBadge[]
  /** The instructor has asked for a new badge. */
  reissue: boolean
}

/** A learner has at most one valid badge for an achievement, and gets none in place of a revoked one unless asked. */
export function decideBadgeAction(
  candidate: Candidate,
  all: readonly Achievement[],
  issuer: TrustedIssuer,
): BadgeDecision {
  const { achievement, history, reissue } = candidate
  const own = history.filter(
    (one) => one.isCertain && one.entry.revoked === undefined && isBadgeForAchievement(one, achievement),
  )
  const valid = own.filter(({ entry }) => !hasRevokedKey(entry, issuer))
  const kept = valid.at(-1)
  // A revoked part also stands in the way of a new badge for the whole course.
  const within = kept ? [achievement] : all.filter((other) => isWithin(other, achievement))
  const replaced = new Set(history.flatMap(({ entry, isCertain }) => (isCertain ? (entry.replaces ?? []) : [])))
  const revoked = history.filter(
    (one) =>
      one.entry.revoked !== undefined &&
      !replaced.has(one.entry.id) &&
      within.some((part) => isBadgeForAchievement(one, part)),
  )
  if (revoked.length > 0) {
    if (reissue) return { action: 'sign', replaces: [...revoked, ...valid], note: 'reissued' }
    return { action: 'withhold', revoked: revoked.at(-1)!, valid: kept }
  }
  if (!kept) {
    return { action: 'sign', replaces: [], note: own.length > 0 ? 'signed again, because its key was revoked' : 'new' }
  }
  const change = changeFrom(kept.badge, candidate)
  if (reissue && (change !== '' || isReworded(kept.badge, candidate))) {
    return { action: 'sign', replaces: valid, note: 'reissued' }
  }
  const isMisnamed = kept.badge.learner !== candidate.name && 'looksLike' in holderName(kept.badge)
  return isMisnamed ? { action: 'misnamed', kept } : { action: 'keep', kept, change }
}

function changeFrom(badge: Badge, { name, email, earned }: Candidate): string {
  const total = (results: AwardDetails['results']): string =>
    (['points', 'pointsMax'] as const)
      .map((key) => +results.reduce((sum, one) => sum + one[key], 0).toFixed(2))
      .join(' of ')
  if (badge.learner !== name) return `it is in the name of ${badge.learner}`
  if (total(badge.results) !== total(earned.results)) {
    return `it says ${total(badge.results)} points, not ${total(earned.results)}`
  }
  if (badge.course === '' && earned.achievement.course !== '') return 'it does not name the course'
  return badge.email === null && email !== undefined ? 'it has no email address' : ''
}

/** Differences that are not worth a message on every run. */
function isReworded(
  badge: Badge,
  { email, history, earned: { achievement, conditions, evidence } }: Candidate,
): boolean {
  const { person } = history.find((one) => one.badge === badge)!.entry
  const signed = [
    badge.name,
    badge.course,
    badge.skills,
    badge.conditions,
    badge.evidence.map(({ id }) => id),
    person?.email,
  ]
  const hashes = evidence.map(({ sha256 }) => `urn:sha256:${sha256}`)
  const today = [achievement.name, achievement.course, achievement.skills, conditions, hashes, email ?? person?.email]
  return JSON.stringify(signed) !== JSON.stringify(today)
}
