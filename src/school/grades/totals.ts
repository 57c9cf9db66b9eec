import type { ExplainedTotal } from '../../contract/scheme.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { computeTotal, type TotalPart } from '../../grading/total.ts'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'
import type { Facts } from './facts.ts'
import { isDue, isHeld } from './release.ts'
import { listMemberStandings } from './standings.ts'

/** Its points are only those of the checks so far. */
export const awaitsMarks = ({ marks, points, best, isOverridden }: LessonStanding): boolean =>
  marks?.points === null && points !== null && best !== null && !isOverridden

/** The grader or a marker has yet to give it its first whole result. */
export const isPending = (own: LessonStanding): boolean =>
  (own.best === null && !own.isOverridden && own.waiting > 0) || awaitsMarks(own)

/** [SC117] The mark was given to other work than that which counts now. */
export const hasOutdatedMark = ({ marks, best }: LessonStanding, facts: Facts | undefined): boolean =>
  marks !== null && facts?.mark != null && facts.mark.submission !== best

export const toTotalPart = (own: LessonStanding, now: number): TotalPart => ({
  points: own.points,
  pointsMax: own.pointsMax,
  weight: own.weight,
  counts: own.counts,
  isExcused: own.isExcused,
  isOptional: own.isOptional,
  isDue: isDue(own, now),
  isHeld: isHeld(own, now),
  isPending: isPending(own),
  isInDoubt: own.doubt !== '',
})

export const loadDropLowest = async ({ db, course }: Pick<School, 'db' | 'course'>, classId: string): Promise<number> =>
  (await db.selectFrom('classes').select('drop_lowest').where('id', '=', classId).executeTakeFirstOrThrow())
    .drop_lowest ?? course.withheld.dropLowest

export const sumStandings = (own: readonly LessonStanding[], dropLowest: number, now: number) =>
  computeTotal(
    own.map((one) => toTotalPart(one, now)),
    dropLowest,
  )

/** [SC110] A member's total, as they, the gradebook and the platform get it. In a transaction, give that as `db`. */
export async function loadMemberTotal(
  school: School,
  classId: string,
  user: string,
  db: Db = school.db,
): Promise<ExplainedTotal & { standings: LessonStanding[] }> {
  const standings = await listMemberStandings({ ...school, db }, classId, user)
  const { places, ...sum } = sumStandings(standings, await loadDropLowest({ ...school, db }, classId), school.now())
  return { ...sum, standings, lessons: Object.fromEntries(standings.map(({ lesson }, i) => [lesson, places[i]!])) }
}
