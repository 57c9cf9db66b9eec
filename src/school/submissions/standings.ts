import type { Selectable } from 'kysely'
import type { LessonStanding } from '../../contract/school.ts'
import { rank } from '../../grading/best-attempt.ts'
import type { Grade } from '../../grading/grader.ts'
import { NO_POLICY, type LessonPolicy } from '../../grading/grading-yaml.ts'
import type { Tables } from '../database/tables.ts'
import { DAY } from '../limits.ts'
import type { School } from '../school.ts'

/** Returns a class's rules by lesson. Where its instructors have set none, those of grading.yaml apply. */
export async function policiesOf({ db, course }: School, classId: string): Promise<(lesson: string) => LessonPolicy> {
  const rows = await db.selectFrom('policies').selectAll().where('class_id', '=', classId).execute()
  const own = new Map(rows.map((row) => [row.lesson, row]))
  return (lesson) => {
    const row = own.get(lesson)
    if (row === undefined) return course.withheld.policy(lesson)
    const due = row.due && { at: row.due.getTime(), offset: 0 }
    return { ...NO_POLICY, due, late: row.late, penaltyPerDay: row.penalty_per_day, attempts: row.attempts ?? Infinity }
  }
}

interface Graded {
  id: string
  at: Date
  key: string
  grade: Grade
}

/**
 * [SC4] Returns the grades of a class, or of one of its members, in every lesson. The result is a function of the
 * learner's id.
 */
export async function standingsOf(
  school: School,
  classId: string,
  user?: string,
): Promise<(user: string) => LessonStanding[]> {
  const { db, course } = school
  const policyOf = await policiesOf(school, classId)
  const submissions = await db
    .selectFrom('submissions')
    .select(['id', 'user_id', 'lesson', 'at', 'key', 'grade'])
    .where('class_id', '=', classId)
    .where('key', 'is not', null)
    .$if(user !== undefined, (all) => all.where('user_id', '=', user!))
    .execute()
  const decisions = await db
    .selectFrom('decisions')
    .selectAll()
    .where('class_id', '=', classId)
    .$if(user !== undefined, (all) => all.where('user_id', '=', user!))
    .execute()
  const cellOf = ({ user_id, lesson }: { user_id: string; lesson: string }): string => `${user_id} ${lesson}`
  const graded = Map.groupBy(
    submissions.filter(({ grade }) => !grade!.isUngraded),
    cellOf,
  )
  const decided = new Map(decisions.map((one) => [cellOf(one), one]))
  return (user_id) =>
    [...course.lessons].map(
      ([
        lesson,
        {
          lesson: { points },
        },
      ]) => {
        const cell = cellOf({ user_id, lesson })
        return {
          lesson,
          ...standingOf((graded.get(cell) ?? []) as Graded[], policyOf(lesson), decided.get(cell), points),
        }
      },
    )
}

/** `rank` is what `faultline grade` uses: it applies the penalties and the limit on attempts, and picks the best. */
function standingOf(
  graded: readonly Graded[],
  policy: LessonPolicy,
  decision: Selectable<Tables['decisions']> | undefined,
  points: number,
): Omit<LessonStanding, 'lesson'> {
  const due = decision?.extension?.getTime() ?? policy.due?.at ?? null
  const timed = graded.map(({ id, at, key, grade }) => {
    const after = Math.max(0, at.getTime() - (due ?? Infinity))
    const late = decision?.late ?? after > 0
    const timing = { at: at.getTime(), timeSource: 'table', late, daysLate: late ? Math.ceil(after / DAY) : 0 } as const
    return { ...timing, place: id, key, grade, problem: '', notes: [] }
  })
  const { best, attempts = [] } = timed.length > 0 ? rank(timed, policy) : {}
  const isExcused = decision?.excused ?? false
  return {
    points: isExcused ? null : (decision?.points ?? best?.counted ?? null),
    // Withheld checks add to a lesson's points.
    pointsMax: best?.grade.pointsMax ?? points,
    best: best?.place ?? null,
    isLate: best?.late ?? false,
    isExcused,
    isOverridden: (decision?.points ?? null) !== null,
    comment: decision?.comment ?? '',
    due,
    attempts: attempts.length,
    attemptsAllowed: Number.isFinite(policy.attempts) ? policy.attempts : null,
  }
}
