import type { LessonCard } from '../contract.ts'
import type { LessonProgress } from '../ports.ts'

/**
 * [G24] A partial score that was stored before its lesson had guards includes their points. The points of single checks
 * are not stored, so this estimates the score from the number of checks passed beyond the guards. A pass is kept.
 */
export function rescoreProgress(progress: LessonProgress, cards: readonly LessonCard[]): LessonProgress {
  const { lessonId, passed, total, points, pointsMax, scoring } = progress
  const guards = cards.find(({ id }) => id === lessonId)?.guardCount ?? 0
  if (guards === 0 || scoring !== undefined || passed.length === total) return progress
  const share = Math.max(0, passed.length - guards) / Math.max(1, total - guards)
  return { ...progress, points: Math.min(points, Math.floor(pointsMax * share)), scoring: 'estimate' }
}

/** Whether `exact` replaces `other` whatever their points: it passes the same checks or more, and is no estimate. */
export const supersedesScore = (exact: LessonProgress, other: LessonProgress): boolean =>
  exact.scoring === 'guards' && other.scoring === 'estimate' && other.passed.every((id) => exact.passed.includes(id))
