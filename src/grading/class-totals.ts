import { DEFAULT_SCHEME, type ExplainedTotal, type LessonScheme } from '../contract/scheme.ts'
import type { Withheld } from './grading-yaml.ts'
import { formatTruncatedList } from './intake/unused-inputs.ts'
import type { Results } from './results.ts'
import { computeTotal } from './total.ts'

/**
 * [GR12] One learner's total. The command has no clock, so a lesson is due if it is graded: one for which nothing was
 * submitted counts as 0. One that is excused, or has no grade yet, does not count.
 */
export function computeLearnerTotal(
  lessons: readonly (Results['lessons'][number] & Partial<LessonScheme>)[],
  { standings, missing, excused }: Pick<Results, 'standings' | 'missing' | 'excused'>,
  dropLowest = 0,
): ExplainedTotal {
  const parts = lessons.map(({ id, ...lesson }) => {
    const isIt = (one: { lesson: string }): boolean => one.lesson === id
    const standing = standings.find(isIt)
    return {
      ...DEFAULT_SCHEME,
      ...lesson,
      points: standing?.points ?? null,
      pointsMax: standing?.pointsMax ?? lesson.pointsMax,
      isExcused: excused.some(isIt),
      isDue: true,
      isInDoubt: !standing && !missing.some(isIt),
    }
  })
  const { places, ...total } = computeTotal(parts, dropLowest)
  return { ...total, lessons: Object.fromEntries(lessons.map(({ id }, i) => [id, places[i]!])) }
}

/** Whether grading.yaml says how these lessons add up. */
export const hasScheme = (withheld: Withheld, lessons: readonly string[]): boolean =>
  withheld.dropLowest > 0 ||
  lessons.map((id) => withheld.policy(id).scheme).some(({ weight, counts }) => (weight ?? counts) !== undefined)

/** What the scheme does not do here. `offered`: the lessons that could have been submitted. */
export function listSchemeNotes(withheld: Withheld, offered: readonly string[], graded: readonly string[]): string[] {
  const left = offered.filter((id) => !graded.includes(id) && withheld.policy(id).due !== null)
  const isUsed = hasScheme(withheld, graded)
  return [
    isUsed &&
      'The grading scheme applies only to the totals in the report. A gradebook gets each lesson’s unweighted points.',
    isUsed &&
      left.length > 0 &&
      `Totals leave out ${formatTruncatedList(left)}, regardless of the deadline, because there are no submissions.`,
    offered.some((id) => withheld.policy(id).scheme.release !== undefined) &&
      '`release` in grading.yaml applies only in a school. Here, learners get their results when you hand out the feedback.',
  ].filter((note) => note !== false)
}
