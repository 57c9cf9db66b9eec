import type { Award } from '../../course/certify/credential.ts'
import { pointsToPass } from '../../course/sitting/score.ts'
import { passes } from '../best-attempt.ts'
import type { Achievement } from './achievements.ts'
import { conditionsText, type Terms } from './conditions.ts'
import type { ClassResults, ResultRow } from './results-file.ts'

/** A learner with all their results. `learner` is unique in the class. */
export interface Learner extends Pick<ResultRow, 'learner' | 'person'> {
  rows: ResultRow[]
}

export const groupResultsByLearner = (results: readonly ResultRow[]): Learner[] =>
  [...Map.groupBy(results, ({ learner }) => learner)].map(([learner, rows]) => ({
    learner,
    person: rows.find(({ person }) => person)?.person,
    rows,
  }))

export const listSubmissionPaths = ({ rows }: Learner): string[] => [
  ...new Set(rows.flatMap(({ attempts }) => attempts.flatMap(({ place }) => place ?? []))),
]

/** What a learner's work contributes to a badge. */
export type AwardDetails = Pick<Award, 'achievement' | 'conditions' | 'results' | 'evidence'>

const rounded = (points: number): number => +points.toFixed(2)

interface Result extends Pick<ResultRow, 'points' | 'pointsMax' | 'override'> {
  best?: { grade: { sitting?: { passed: boolean; needed: number } | undefined } } | null | undefined
}

/** Returns why a result is not a pass; '' if it is one. */
export function describeShortfall(
  { sitting: rules }: Achievement['lessons'][number],
  row: Result,
  pass: number,
): string {
  const { points, pointsMax, best, override } = row
  const sitting = best?.grade.sitting
  const scored = `${points} of ${pointsMax} points`
  if (!rules) return points >= rounded(pass * pointsMax) ? '' : `${scored}, ${rounded(pass * pointsMax)} needed`
  const needed = sitting?.needed ?? pointsToPass(rules)
  // An instructor's points decide by themselves. Otherwise a sitting can fail with many points.
  if (override ? points >= needed : best && passes({ ...best, counted: points })) return ''
  return points >= needed ? `${scored}, but the sitting was not passed` : `${scored}, ${needed} needed`
}

/** Returns the lessons that keep a learner from an achievement, each with its reason. */
export function listMissingLessons(
  { learner, rows }: Learner,
  { lessons }: Achievement,
  pass: number,
  ungraded: ClassResults['ungraded'],
): { title: string; reason: string; isSubmitted: boolean; isGraded: boolean }[] {
  return lessons.flatMap((lesson) => {
    const row = rows.find((one) => one.lesson === lesson.id)
    const failure = ungraded.find((one) => one.learner === learner && one.lesson === lesson.id)
    const withoutGrade = failure ? `not graded: ${failure.problem.split('\n')[0]}` : 'not submitted'
    const reason = row ? describeShortfall(lesson, row, pass) : withoutGrade
    return reason === ''
      ? []
      : [{ title: lesson.title, reason, isSubmitted: Boolean(row ?? failure), isGraded: Boolean(row) }]
  })
}

/** The learner must have passed all lessons of the achievement. */
export function buildAwardDetails(
  { rows }: Learner,
  { lessons, ...achievement }: Achievement,
  terms: Terms,
): AwardDetails {
  const passed = lessons.map((lesson) => ({ lesson, row: rows.find((one) => one.lesson === lesson.id)! }))
  const { best, override } = passed[0]!.row
  // After an override, the points by skill would not add up to the result.
  const bySkill = achievement.isExam && !override ? best?.grade.sitting?.skills : undefined
  return {
    achievement: bySkill ? { ...achievement, skills: bySkill.map(({ name }) => name) } : achievement,
    conditions: conditionsText(passed, terms),
    results:
      bySkill ??
      passed.map(({ lesson, row }) => ({ name: lesson.title, points: row.points, pointsMax: row.pointsMax })),
    evidence: passed
      .filter(({ row }) => row.evidence !== '')
      .map(({ lesson, row }) => ({ name: lesson.title, sha256: row.evidence })),
  }
}
