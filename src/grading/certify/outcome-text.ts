import { computeCertificateNumber } from '../../course/certify/certificate-number.ts'
import { plural } from '../../lib/plural.ts'
import type { Achievement } from './achievements.ts'
import { listMissingLessons, type Learner } from './awards.ts'
import type { BadgeDecision } from './badge-decision.ts'
import type { ClassResults } from './results-file.ts'

/** What `certify` tells the instructor about badges that it did not sign. */

/** Returns '' if there is nothing to explain. */
export async function explainNotSigned(learner: string, achievement: string, decision: BadgeDecision): Promise<string> {
  const reissue = `--reissue ${JSON.stringify(learner)}`
  switch (decision.action) {
    case 'sign':
      return ''
    case 'keep':
      return (
        decision.change &&
        `${learner} keeps the earlier badge for ${achievement}, although ${decision.change}. ` +
          `To replace it: ${reissue}`
      )
    case 'misnamed':
      return (
        `${learner} has a badge for ${achievement} that was signed for "${decision.kept.badge.learner}". ` +
        `To replace it with one in their name: ${reissue}`
      )
    case 'withhold': {
      const {
        revoked: { badge, entry, isCertain },
        valid,
      } = decision
      const whose = isCertain ? 'their badge' : `the badge of ${entry.learner}, who may be the same person,`
      const other =
        valid &&
        ` Their certificate ${await computeCertificateNumber(valid.entry.token)} is still valid: ` +
          'revoke it too if necessary.'
      return (
        `${learner} gets no badge for ${achievement}: ${whose} for ${badge.name} was revoked (${entry.revoked}). ` +
        `To sign a new one: ${reissue}${other ?? ''}`
      )
    }
  }
}

export const describeUnnamedLearners = (unnamed: readonly { learner: string; looksLike: string }[]): string =>
  [
    `Nothing was signed for ${plural(unnamed.length, 'learner')} whose name is unknown:`,
    ...unnamed.map(({ learner, looksLike }) => `  "${learner}" looks like ${looksLike}`),
    'Grade again with --roster FILE or --gradebook FILE, which give the real names, then run certify again.',
  ].join('\n')

export const describeLaterLessons = (later: readonly { title: string }[]): string =>
  `The course has gained ${plural(later.length, 'lesson')} since this class was graded, so no badge requires ` +
  `${later.length === 1 ? 'it' : 'them'}: ${later.map(({ title }) => `"${title}"`).join(', ')}.`

/** Lists who is a single lesson short of a badge. The lesson is named once, under the first badge that needs it. */
export function describeNearMisses(
  learners: readonly Learner[],
  achievements: readonly Achievement[],
  pass: number,
  ungraded: ClassResults['ungraded'],
  hasBadge: (learner: Learner, achievement: Achievement) => boolean,
): string[] {
  const graded = new Set(learners.map(({ learner }) => learner))
  const others = [...new Set(ungraded.flatMap(({ learner }) => (learner && !graded.has(learner) ? [learner] : [])))]
  const lines = [...learners, ...others.map((learner): Learner => ({ learner, rows: [] }))].flatMap((learner) => {
    const byLesson = new Map<string, string>()
    for (const achievement of achievements) {
      const [missing, ...more] = listMissingLessons(learner, achievement, pass, ungraded)
      // Someone who has not begun a part is not close to finishing it.
      if (!missing || more.length > 0 || (achievement.lessons.length === 1 && !missing.isSubmitted)) continue
      if (hasBadge(learner, achievement)) continue
      const line = `  ${learner.learner}, ${achievement.name}: "${missing.title}" (${missing.reason})`
      if (!byLesson.has(missing.title)) byLesson.set(missing.title, line)
    }
    return [...byLesson.values()]
  })
  return lines.length === 0 ? [] : ['One lesson short of a badge:', ...lines]
}
