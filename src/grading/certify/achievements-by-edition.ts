import { listCourseEditions, selectEditionLessons, selectRequiredLessons } from '../../contract/course-editions.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { listAchievements, type Achievement } from './achievements.ts'
import { isBadgeForAchievement, type EarlierBadge } from './badge-history.ts'

/** The achievements of a course as it was when a class was graded, and those of its editions before that. */
export interface OfferedAchievements {
  achievements: Achievement[]
  /** The newest first. */
  earlier: Achievement[]
  /** The lessons that were added after the grading. */
  later: Lesson[]
}

export function listOfferedAchievements(
  edition: string,
  course: string,
  lessons: readonly Lesson[],
  url: string,
): OfferedAchievements {
  const graded = selectEditionLessons(lessons, edition)
  const [achievements = [], ...earlier] = listCourseEditions(graded)
    .filter((one) => one <= edition)
    .map((one) => listAchievements(course, selectEditionLessons(graded, one), url, one))
  return {
    achievements,
    earlier: earlier.flat(),
    later: selectRequiredLessons(lessons).filter((lesson) => !graded.includes(lesson)),
  }
}

/** [A18] Returns what a learner has finished. Whoever holds a badge needs only the lessons of an earlier edition. */
export function listFinishedAchievements(
  { achievements, earlier }: OfferedAchievements,
  history: readonly EarlierBadge[],
  hasPassed: (achievement: Achievement) => boolean,
): Achievement[] {
  return achievements.flatMap((achievement) => {
    const isHeld = history.some((one) => one.isCertain && isBadgeForAchievement(one, achievement))
    const editions = [achievement, ...(isHeld ? earlier.filter(({ id }) => id === achievement.id) : [])]
    return editions.find(hasPassed) ?? []
  })
}
