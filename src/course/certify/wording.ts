import type { Badge } from './check-badge.ts'
import type { Engraving } from './emblem.ts'

/** The words for a badge that its certificate and the verifier's page share. Part of that page. */

const needsCourse = ({ name, course }: Pick<Badge, 'name' | 'course'>): boolean =>
  course !== '' && name !== course && !name.startsWith(`${course}: `)

/** The title where nothing else names the course, as in a wallet or on LinkedIn. */
export const fullTitle = (badge: Pick<Badge, 'name' | 'course'>): string =>
  needsCourse(badge) ? `${badge.course}: ${badge.name}` : badge.name

/** What stands between the holder's name and the title. */
export function chooseAwardVerb({ name, course, isExam }: Badge): string {
  if (isExam) return 'has passed'
  return course === name ? 'has completed the course' : 'has completed'
}

/** What stands below the title, such as "Part of the course X" and "7 lessons". */
export function listBadgeFacts({ name, course, isExam, results }: Badge): string[] {
  const sum = (key: 'points' | 'pointsMax'): number => +results.reduce((all, one) => all + one[key], 0).toFixed(2)
  return [
    ...(needsCourse({ name, course }) ? [`Part of the course ${course}`] : []),
    // Badges that name no course do not say whether their results are lessons or the skills of an exam.
    ...(isExam || course === '' ? [] : [`${results.length} ${results.length === 1 ? 'lesson' : 'lessons'}`]),
    `${sum('points')} of ${sum('pointsMax')} points`,
  ]
}

/** 2026-12-24 becomes 24 December 2026. */
export const longDate = (date: string): string =>
  new Date(date).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', year: 'numeric', timeZone: 'UTC' })

/** Removes the invisible characters that would reverse the text after them. */
export const withoutBidi = (text: string): string => text.replace(/[\u202a-\u202e\u2066-\u2069]/g, '')

export const toEngraving = ({ name, date }: Badge): Engraving => ({ title: withoutBidi(name), year: date.slice(0, 4) })
