import type { ExplainedTotal } from '../../contract/scheme.ts'
import { asciiSlug } from '../../course/lesson/slug.ts'
import { computeLearnerTotal, hasScheme } from '../class-totals.ts'
import { digest } from '../grader.ts'
import type { Withheld } from '../grading-yaml.ts'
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

/** [GR12] Adds a total for each learner, and the lessons' weights, if grading.yaml has a scheme. */
export function withSchemeTotals(results: Results, withheld: Withheld): Results {
  if (
    !hasScheme(
      withheld,
      results.lessons.map(({ id }) => id),
    )
  )
    return results
  const lessons = results.lessons.map((lesson) => ({ ...lesson, ...withheld.policy(lesson.id).scheme }))
  const totals = byLearner(results).map((own) => ({
    learner: own.name,
    ...computeLearnerTotal(lessons, own, withheld.dropLowest),
  }))
  return { ...results, lessons, totals }
}

/** A scheme's total covers all lessons, even where `own` has only those of one download. */
export const getLearnerTotal = ({ lessons, totals }: Results, own: LearnerResults): ExplainedTotal =>
  totals?.find(({ learner }) => learner === own.name) ?? computeLearnerTotal(lessons, own)

/** Different names may become equal as file names, so part of their digest is added. */
export const toLearnerFileName = (learner: string): string =>
  `${asciiSlug(learner).slice(0, 60) || 'learner'}-${digest(learner).slice(0, 6)}`
export const learnerFile = (learner: string): string => `learners/${toLearnerFileName(learner)}.html`
export const pairFile = ({ lesson, learners }: Results['similar'][number]): string =>
  `similar/pair-${digest([lesson, learners]).slice(0, 12)}.html`

export const getLessonTitle = ({ lessons }: Results, lesson: string): string =>
  lessons.find(({ id }) => id === lesson)?.title ?? lesson
