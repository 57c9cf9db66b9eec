import type { Score } from '../../course/certify/account.ts'
import { roundPoints } from '../../grading/best-attempt.ts'
import { isHeld } from '../grades/release.ts'
import type { ExplainedStanding } from '../grades/standings.ts'

/** [DF29] What a badge may say of a defence: the score of each sitting, or the one that an instructor has put instead. */
export function listSupervisedScores({ standing, facts }: ExplainedStanding, now: number): Score[] {
  const marked = facts.handIns.filter(({ summary }) => summary !== null && !summary.isUngraded)
  if (marked.length === 0 || standing.points === null || isHeld(standing, now)) return []
  // A sitting that was reopened has several results.
  return [...Map.groupBy(marked, ({ fingerprint }) => fingerprint).values()].map((results) =>
    standing.isOverridden
      ? { score: roundPoints(standing.points! - standing.bonus), challenges: standing.pointsMax, isByHand: true }
      : {
          score: Math.max(...results.map(({ summary }) => summary!.points)),
          challenges: results[0]!.summary!.pointsMax,
        },
  )
}
