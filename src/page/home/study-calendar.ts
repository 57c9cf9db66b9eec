import type { LessonProgress } from '../shared/stores/ports.ts'
import { groupReviewAttempts } from '../practice/review/stores/history.ts'
import { toLocalDay } from '../shared/stores/progress/study-days.ts'

/** [D30] The days that the page has noted, and those on which a lesson was passed or an item reviewed. In order. */
export function listStudyDays(noted: readonly string[], results: readonly LessonProgress[]): string[] {
  const times = results.flatMap((result) => [
    ...(result.finished === undefined ? [] : [result.finished]),
    ...groupReviewAttempts(result).flatMap(({ attempts }) => attempts.map(({ at }) => at)),
  ])
  return [...new Set([...noted, ...times.map(toLocalDay)])].filter(Boolean).sort()
}

/** Noon on each day of the last `weeks` weeks, from a Monday up to today. */
export function listRecentDays(now: number, weeks: number): number[] {
  const today = new Date(now)
  const count = 7 * (weeks - 1) + ((today.getDay() + 6) % 7) + 1
  return Array.from({ length: count }, (_, i) =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() - (count - 1 - i), 12).getTime(),
  )
}
