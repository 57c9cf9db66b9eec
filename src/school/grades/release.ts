import type { LessonStanding } from '../../contract/school.ts'
import { MINUTE } from '../limits.ts'

/** The first moment after a deadline. One that is a whole minute includes that minute. */
export const endOfDeadline = (due: number): number => due + (due % MINUTE === 0 ? MINUTE : 1)

export const hasPassedDeadline = (due: number, now: number): boolean => now >= endOfDeadline(due)

/** [SC110] Whether missing work counts as 0. Without a deadline it always does, or skipping a lesson would pay. */
export const isDue = ({ opens, due }: Pick<LessonStanding, 'opens' | 'due'>, now: number): boolean =>
  due === null ? now >= (opens ?? 0) : hasPassedDeadline(due, now)

/** [SC111] Whether a learner may not know their result yet. Whoever has an extension gets it at their own deadline. */
export const isHeld = ({ release, due }: Pick<LessonStanding, 'release' | 'due'>, now: number): boolean =>
  release === 'on-request' || (release === 'deadline' && (due === null || !hasPassedDeadline(due, now)))

/** [SC111] A standing as its learner and their platform may know it. */
export function withoutHeldResult(standing: LessonStanding, now: number): LessonStanding {
  if (!isHeld(standing, now)) return standing
  const { marks } = standing
  return {
    ...standing,
    ...{ points: null, checked: null, earned: null, best: null, handedIn: null, isLate: false, daysLate: 0 },
    ...{ doubt: '', hasPassingWork: false, isOutdated: false, isOverridden: false, comment: '', bonus: 0 },
    marks: marks && { points: null, pointsMax: marks.pointsMax },
  }
}
