import type { CourseReviews } from '../../../../contract/review.ts'
import type { Item } from '../../review/stores/history.ts'
import { dayOf, dueOf, isOwn, type Scheduled } from './schedule.ts'

/** How many days with items the look ahead names. */
const DAYS_AHEAD = 3

export interface DaySummary {
  /** How many items the learner has reviewed today. */
  reviewed: number
  /** Those of them that went wrong. Only a pull request has a title. */
  missed: (Item & { title?: string | undefined })[]
  /** The next days on which items are due. `day` is in ms since 1970. */
  ahead: { day: number; count: number; lessonIds: string[] }[]
}

/** [RV13] Today's result, and what comes after today. */
export function summariseDay(items: readonly Scheduled[], reviews: CourseReviews, now: number): DaySummary {
  const today = dayOf(now)
  const reviewed = items.flatMap(({ attempts, ...item }) => {
    const last = attempts.findLast(({ at, grade }) => grade !== 'missed' && dayOf(at) === today)
    return last ? { item, isMissed: last.grade === 'again' } : []
  })
  const titleOf = ({ lessonId, kind, name }: Item) =>
    kind === 'pull' ? reviews[lessonId]?.find((one) => one.name === name)?.title : undefined
  const later = items
    .filter((item) => !isOwn(item))
    .flatMap(({ lessonId, attempts }) => (attempts.length > 0 ? { lessonId, day: dayOf(dueOf(attempts)) } : []))
    .filter(({ day }) => day > today)
  const days = [...new Set(later.map(({ day }) => day))].sort((a, b) => a - b).slice(0, DAYS_AHEAD)
  return {
    reviewed: reviewed.length,
    missed: reviewed.filter(({ isMissed }) => isMissed).map(({ item }) => ({ ...item, title: titleOf(item) })),
    ahead: days.map((day) => {
      const lessonIds = later.filter((one) => one.day === day).map(({ lessonId }) => lessonId)
      return { day, count: lessonIds.length, lessonIds: [...new Set(lessonIds)] }
    }),
  }
}
