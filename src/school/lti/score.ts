import { isTotalInDoubt, type ExplainedTotal } from '../../contract/scheme.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { roundPoints } from '../../grading/best-attempt.ts'
import { plural } from '../../lib/plural.ts'
import { endOfDeadline, isHeld, withoutHeldResult } from '../grades/release.ts'
import type { ExplainedStanding } from '../grades/standings.ts'
import { isPending } from '../grades/totals.ts'

export interface Figure {
  scoreGiven: number
  scoreMaximum: number
}

/** What a platform is told about one grade. An excuse is `NotReady`, because LTI cannot express it. */
export interface Score {
  figure: Figure | null
  /** LTI's `gradingProgress`. `Pending` waits for its release, and `PendingManual` for the staff. */
  progress: 'FullyGraded' | 'Pending' | 'PendingManual' | 'NotReady'
  comment: string
  handedIn: Date | null
  /** When a deadline will change it. */
  changesAt: Date | null
}

const nextDeadline = (standings: readonly LessonStanding[], now: number): Date | null => {
  // A lesson without a deadline joins the total when it opens.
  const ends = standings
    .map(({ opens, due }) => (due === null ? (opens ?? 0) : endOfDeadline(due)))
    .filter((at) => at > now)
  return ends.length === 0 ? null : new Date(Math.min(...ends))
}

/** [SC80] [SC111] A platform shows a figure to its learner, and counts it, so it gets none that is held back or partial. */
export function standingToScore({ standing: whole, facts }: ExplainedStanding, now: number): Score {
  const standing = withoutHeldResult(whole, now)
  const { points, pointsMax, handedIn, isExcused } = standing
  const isWithheld = isHeld(standing, now)
  const common = {
    comment: [reasonOf(standing), standing.comment].filter((text) => text !== '').join('\n\n'),
    changesAt: isWithheld ? nextDeadline([standing], now) : null,
  }
  if (points !== null && pointsMax > 0 && !isPending(standing)) {
    const figure = { scoreGiven: points, scoreMaximum: pointsMax }
    return { ...common, figure, progress: 'FullyGraded', handedIn: handedIn === null ? null : new Date(handedIn) }
  }
  // [SC166] The time of the best hand-in would tell the learner which one that is.
  const latest = facts.handIns.findLast(({ summary }) => summary !== null)
  if (latest === undefined || isExcused) return { ...common, figure: null, progress: 'NotReady', handedIn: null }
  return { ...common, figure: null, progress: isWithheld ? 'Pending' : 'PendingManual', handedIn: new Date(latest.at) }
}

/** [SC110] */
export function totalToScore(
  { total, outOf, lessons, standings }: ExplainedTotal & { standings: LessonStanding[] },
  now: number,
): Score {
  const progress = isTotalInDoubt(Object.values(lessons)) ? 'PendingManual' : outOf === 0 ? 'NotReady' : 'FullyGraded'
  const figure = progress === 'FullyGraded' ? { scoreGiven: total, scoreMaximum: outOf } : null
  return { figure, progress, comment: '', handedIn: null, changesAt: nextDeadline(standings, now) }
}

/** Why the grade is not simply what the work earned. It names the maximum, because a platform may use another. */
function reasonOf(standing: LessonStanding): string {
  const { isExcused, isOverridden, isLate, daysLate, bonus, marks, pointsMax } = standing
  if (isExcused) return 'You are excused from this lesson.'
  if (isOverridden) return 'An instructor has set this grade.'
  if (!isLate || standing.points === null || standing.earned === null || isPending(standing)) return ''
  const [earned, points] = [roundPoints(standing.earned + (marks?.points ?? 0)), roundPoints(standing.points - bonus)]
  if (points >= earned) return ''
  const lateness = daysLate === 0 ? 'counts as late' : `was ${plural(daysLate, 'day')} late`
  return `Your work earned ${earned} of ${plural(pointsMax, 'point')}. It ${lateness}, which leaves ${points}.`
}
