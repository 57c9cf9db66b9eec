import type { Attempt, GradingRules } from './attempts.ts'
import type { GradedAttempt } from './best-attempt.ts'
import { findDoubts } from './doubts.ts'
import type { Grade } from './grader.ts'
import type { RejectedSubmission } from './intake/sorting.ts'
import { computeLessonGrade, type LessonGrade, type LessonTerms, type Work } from './lesson-grade.ts'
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
  const outcomes: Outcomes = { lessons, standings: [], ungraded: [], missing: [], excused: [], problems }
  const byLearner = Map.groupBy(attempts, ({ learner }) => learner)
  for (const learner of learners) {
    const own = byLearner.get(learner) ?? []
    const rejected = [
      ...rejectedOf(learner),
      ...lessons.flatMap(({ id }) => listPartnersRejected(learner, id, own, rules)),
    ]
    const unknown = rejected.filter(({ lesson }) => lesson === '')
    outcomes.ungraded.push(...unknown.map((one) => toUngraded(learner, '', toRejectedWork(one))))
    for (const { id, pointsMax } of lessons) {
      const works = [
        ...rejected.filter(({ lesson }) => lesson === id).map(toRejectedWork),
        ...own
          .filter(({ lesson }) => lesson === id)
          .sort(byPlace)
          .map((one) => toWork(one, grades.get(one.key)!, doubts.get(one))),
      ]
      const { comment, ...terms } = rules.decisions.termsOf(learner, id, pointsMax)
      const who = { learner: learner.name, lesson: id, ...(comment === undefined ? {} : { comment }) }
      if (terms.isExcused) {
        outcomes.excused.push(who)
        continue
      }
      const waiting = terms.override === null ? works.filter(({ doubt }) => doubt !== undefined) : []
      outcomes.ungraded.push(...waiting.map((work) => toUngraded(learner, id, work)))
      const grade = computeLessonGrade(works, terms)
      if (grade.points !== null)
        outcomes.standings.push({ ...who, ...personOf(learner), ...toStanding(grade, terms, comment) })
      else if (waiting.length + unknown.length === 0) outcomes.missing.push(who)
    }
  }
  return outcomes
}

const { compare } = new Intl.Collator('en', { numeric: true })
const stem = (place: string): string => place.replace(/(\.tar)?\.\w+$/, '')

/** Where uploads have no times of their own, their names show the order: Canvas's numbers, or a browser's (1). */
const byPlace = (a: Attempt, b: Attempt): number =>
  a.attempt === undefined ? compare(stem(a.place), stem(b.place)) : 0

type ClassWork = Omit<GradedAttempt, 'grade' | 'counted'> & Work & { grade: Grade | null; isTransient?: true }

function toWork(attempt: Attempt, grade: Grade, doubted: { problem: string } | undefined): ClassWork {
  const { place, at, timeSource, late, daysLate, problem, notes, key, reported, marks, isFree } = attempt
  const work = {
    place,
    at,
    timeSource,
    late,
    daysLate,
    problem,
    notes,
    key,
    ...(reported && { reported }),
    ...(attempt.attempt !== undefined && { attempt: attempt.attempt, marks, isFree }),
  }
  if (grade.isUngraded) return { ...work, grade: null, doubt: grade.problem, isTransient: grade.isTransient }
  return { ...work, grade, ...(doubted && { doubt: doubted.problem }) }
}

/** Nothing says when it came, so it may have been the first attempt. */
const toRejectedWork = ({ place, problem }: RejectedSubmission): ClassWork => ({
  ...{ place, key: place, problem, notes: [], grade: null, doubt: problem },
  ...{ at: 0, timeSource: 'download', late: false, daysLate: 0 },
})

const toUngraded = (
  { name }: Learner,
  lesson: string,
  { place, doubt, isTransient }: ClassWork,
): UngradedSubmission => ({
  learner: name,
  lesson,
  place,
  isTransient,
  problem: /[.!?]$|\n/.test(doubt!) ? doubt! : `${doubt}.`,
})

function toStanding(
  { points, pointsMax, checked, best, attempts }: LessonGrade<ClassWork>,
  { override, checksMax, marksMax, bonus }: LessonTerms,
  comment = '',
): Omit<Standing, 'learner' | 'lesson'> {
  return {
    points: points!,
    pointsMax: best?.grade.sitting?.pointsMax ?? pointsMax,
    ...(marksMax + bonus > 0 && { bonus, checked: { points: checked ?? 0, pointsMax: checksMax } }),
    attempts,
    ...(best && { best }),
    evidence: '',
    ...(override !== null && { override: { points: override, comment } }),
  }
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
