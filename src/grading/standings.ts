import { UsageError } from '../contract/usage-error.ts'
import type { Attempt, GradingRules } from './attempts.ts'
import { rankAttempts } from './best-attempt.ts'
import { findDoubts } from './doubts.ts'
import type { Grade } from './grader.ts'
import type { Results, Standing, UngradedSubmission } from './results.ts'
import type { Learner } from './roster/match-uploads.ts'

type Outcomes = Pick<Results, 'lessons' | 'standings' | 'ungraded' | 'missing' | 'excused' | 'problems'>

/** The lessons for which anybody has submitted something, in the course's order. */
export function submittedLessons(learners: readonly Learner[], ids: readonly string[]): string[] {
  const named = new Set(
    learners.flatMap(({ submissions }) =>
      submissions.flatMap(({ found, rejected }) => [...found, ...rejected].map(({ lesson }) => lesson)),
    ),
  )
  return ids.filter((id) => named.has(id))
}

/**
 * [GR1] Decides what each learner has in each lesson: a grade, a submission without one, an excuse, or nothing.
 * `solutions`: those that were graded with the withheld checks.
 */
export function computeStandings(
  learners: readonly Learner[],
  attempts: readonly Attempt[],
  grades: ReadonlyMap<string, Grade>,
  rules: GradingRules,
  solutions: readonly Pick<Attempt, 'lesson' | 'key' | 'graded'>[] = [],
): Outcomes {
  const lessons = [...rules.lessons].map(
    ([
      id,
      {
        lesson: { title, points },
      },
    ]) => {
      // [GR8] Withheld checks add to a lesson's points.
      const maxima = [...solutions, ...attempts]
        .filter(({ lesson }) => lesson === id)
        .map(({ key }) => grades.get(key)!)
        .filter(({ checks }) => checks.length > 0)
      return { id, title, pointsMax: maxima.reduce((most, { pointsMax }) => Math.max(most, pointsMax), 0) || points }
    },
  )
  const doubts = findDoubts(attempts, grades, rules, solutions)
  const problems = [
    ...new Set([
      ...lessons.flatMap(({ id }) => rules.decisions.unmatched(id, 'overrides')),
      ...[...doubts.values()].flatMap(({ advice }) => advice ?? []),
    ]),
  ]
  const gradeOf = (attempt: Attempt): Grade => {
    const [grade, doubt] = [grades.get(attempt.key)!, doubts.get(attempt)]
    return doubt ? { ...grade, isUngraded: true, problem: doubt.problem } : grade
  }
  const outcomes: Outcomes = { lessons, standings: [], ungraded: [], missing: [], excused: [], problems }
  const byLearner = Map.groupBy(attempts, ({ learner }) => learner)
  for (const learner of learners) {
    const own = (byLearner.get(learner) ?? []).map((attempt) => ({ ...attempt, grade: gradeOf(attempt) }))
    const ungraded: UngradedSubmission[] = [
      ...rejectedOf(learner),
      ...lessons.flatMap(({ id }) => listPartnersRejected(learner, id, own, rules)),
      ...own
        .filter(({ grade }) => grade.isUngraded)
        .map(({ lesson, place, grade: { problem, isTransient } }) => ({ lesson, place, problem, isTransient })),
    ].map(({ problem, ...one }) => ({
      learner: learner.name,
      ...one,
      problem: /[.!?]$|\n/.test(problem) ? problem : `${problem}.`,
    }))
    outcomes.ungraded.push(...ungraded.filter(({ lesson }) => lesson === ''))
    for (const { id, pointsMax } of lessons) {
      const { override: { points, excused, comment } = {}, overridePlace } = rules.decisions.about(learner, id)
      const who = { learner: learner.name, lesson: id, ...(comment === undefined ? {} : { comment }) }
      if (excused) {
        outcomes.excused.push(who)
        continue
      }
      if (points !== undefined && points > pointsMax)
        throw new UsageError(
          `${overridePlace}: ${points} points are more than the ${pointsMax} that ${id} has. An override is in the lesson's points, not in the gradebook's.`,
        )
      const graded = own
        .filter(({ lesson, grade }) => lesson === id && !grade.isUngraded)
        .map(({ place, at, timeSource, late, daysLate, problem, notes, key, grade, reported }) => ({
          place,
          at,
          timeSource,
          late,
          daysLate,
          problem,
          notes,
          key,
          grade,
          ...(reported && { reported }),
        }))
      const ranked = graded.length > 0 ? rankAttempts(graded, rules.withheld.policy(id)) : undefined
      const waiting = points === undefined ? ungraded.filter(({ lesson }) => lesson === id) : []
      outcomes.ungraded.push(...waiting)
      // [GR14] The work that waits may be worth more.
      const isFinal = ranked && (waiting.length === 0 || ranked.best.counted >= ranked.best.grade.pointsMax)
      if (isFinal || points !== undefined) {
        outcomes.standings.push({
          ...who,
          ...personOf(learner),
          points: points ?? ranked!.best.counted,
          pointsMax: ranked?.best.grade.sitting?.pointsMax ?? pointsMax,
          attempts: [],
          ...ranked,
          evidence: '',
          ...(points === undefined ? {} : { override: { points, comment: comment ?? '' } }),
        })
      } else if (waiting.length === 0 && !ungraded.some(({ lesson }) => lesson === '')) outcomes.missing.push(who)
    }
  }
  return outcomes
}

const rejectedOf = ({ submissions }: Learner) => submissions.flatMap(({ rejected }) => rejected)

/** [GR13] A group's unreadable upload is not missing work. One for an unknown lesson may be this one, if there is no other. */
function listPartnersRejected(learner: Learner, id: string, own: readonly Attempt[], { groups }: GradingRules) {
  const mayBeUnknown = !own.some(({ lesson }) => lesson === id)
  return groups
    .partnersOf(learner, id)
    .flatMap(rejectedOf)
    .filter(({ lesson }) => lesson === id || (lesson === '' && mayBeUnknown))
    .map((one) => ({ ...one, lesson: id }))
}

const personOf = ({ fullName, person }: Learner): Pick<Standing, 'person'> =>
  fullName === undefined ? {} : { person: { name: fullName, email: person?.email, id: person?.ids[0] } }
