import { slug } from '../../course/lesson/slug.ts'
import { roundPoints } from '../best-attempt.ts'
import { digest } from '../grader.ts'
import type { Results } from '../results.ts'
import type { Listing } from './code-listing.ts'
import type { ReportBranding } from './html.ts'

/** What the pages are made of. */
export interface Report {
  results: Results
  look: ReportBranding
  /** The learner's code, by the key of a grade. */
  codeOf(key: string): { listings: Listing[]; more: number }
  /** The time zone in which a lesson's time `at` is shown, as its offset from UTC in ms. */
  offsetOf(lesson: string, at: number): number
}

export type LearnerResults = { name: string } & Pick<Results, 'standings' | 'ungraded' | 'missing' | 'excused'>

export function byLearner({ learners, standings, ungraded, missing, excused }: Results): LearnerResults[] {
  const index = <T extends { learner: string }>(list: readonly T[]): Map<string, T[]> =>
    Map.groupBy(list, ({ learner }) => learner)
  const all = {
    standings: index(standings),
    ungraded: index(ungraded),
    missing: index(missing),
    excused: index(excused),
  }
  return learners.map((name) => ({
    name,
    standings: all.standings.get(name) ?? [],
    ungraded: all.ungraded.get(name) ?? [],
    missing: all.missing.get(name) ?? [],
    excused: all.excused.get(name) ?? [],
  }))
}

/** A lesson for which nothing was submitted counts as 0. One that is excused, or has no grade yet, does not count. */
export function sumLearnerPoints(
  { lessons }: Results,
  { standings, missing }: LearnerResults,
): { points: number; pointsMax: number } {
  const all = [
    ...standings,
    ...lessons
      .filter(({ id }) => missing.some(({ lesson }) => lesson === id))
      .map(({ pointsMax }) => ({ points: 0, pointsMax })),
  ]
  return {
    points: roundPoints(all.reduce((sum, { points }) => sum + points, 0)),
    pointsMax: all.reduce((sum, { pointsMax }) => sum + pointsMax, 0),
  }
}

/** Different names may become equal as file names, so part of their digest is added. */
export const toLearnerFileName = (learner: string): string =>
  `${slug(learner).slice(0, 60) || 'learner'}-${digest(learner).slice(0, 6)}`
export const learnerFile = (learner: string): string => `learners/${toLearnerFileName(learner)}.html`
export const pairFile = ({ lesson, learners }: Results['similar'][number]): string =>
  `similar/pair-${digest([lesson, learners]).slice(0, 12)}.html`

export const getLessonTitle = ({ lessons }: Results, lesson: string): string =>
  lessons.find(({ id }) => id === lesson)?.title ?? lesson
