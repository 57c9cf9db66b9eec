import type { LessonStanding } from '../../contract/school.ts'
import { plural } from '../../lib/plural.ts'

/** What a platform is told about one grade. `figure` is null for an excuse, which LTI cannot express. */
export interface Score {
  figure: { scoreGiven: number; scoreMaximum: number } | null
  comment: string
  handedIn: Date | null
}

/** [SC80] */
export function standingToScore(standing: LessonStanding): Score {
  const { points, pointsMax, handedIn } = standing
  const figure = points === null || pointsMax === 0 ? null : { scoreGiven: points, scoreMaximum: pointsMax }
  const comment = [reasonOf(standing), standing.comment].filter((text) => text !== '').join('\n\n')
  return { figure, comment, handedIn: figure && handedIn !== null ? new Date(handedIn) : null }
}

/** Why the grade is not simply what the work earned. It names the maximum, because a platform may use another. */
function reasonOf({ isExcused, isOverridden, isLate, daysLate, points, earned, pointsMax }: LessonStanding): string {
  if (isExcused) return 'You are excused from this lesson.'
  if (isOverridden) return 'An instructor has set this grade.'
  if (!isLate || points === null || earned === null || points >= earned) return ''
  const lateness = daysLate === 0 ? 'counts as late' : `was ${plural(daysLate, 'day')} late`
  return `Your work earned ${earned} of ${plural(pointsMax, 'point')}. It ${lateness}, which leaves ${points}.`
}

/** [SC80] Unless it is told otherwise, Canvas takes every score for a new attempt that was handed in just now. */
export const buildScorePayload = (
  { figure, comment, handedIn }: Score,
  userId: string,
  now: number,
  isNew: boolean,
): object => ({
  userId,
  timestamp: new Date(now).toISOString(),
  ...figure,
  ...(comment !== '' && { comment }),
  activityProgress: figure ? 'Completed' : 'Initialized',
  gradingProgress: figure ? 'FullyGraded' : 'NotReady',
  ...(handedIn && { submission: { submittedAt: handedIn.toISOString() } }),
  'https://canvas.instructure.com/lti/submission': { new_submission: isNew },
})
