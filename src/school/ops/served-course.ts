import { sql } from 'kysely'
import { GRADED_RUNS } from '../../contract/grade.ts'
import { digest } from '../../grading/grader.ts'
import type { Db } from '../database/tables.ts'
import type { SchoolCourse } from '../course/school-course.ts'

/** How often a server confirms its course, and after how long without that another course may replace it. */
export const CONFIRM_MS = 3000
export const EXPIRED = sql<Date>`now() - interval '15 seconds'`

/** A digest of everything that decides grades: Faultline's version, the lessons, and the withheld folder. */
export const courseDigest = ({ lessons, withheld }: SchoolCourse, randomRuns = GRADED_RUNS): string =>
  digest([
    randomRuns,
    [...lessons].map(([id, graded]) => [(graded.variants ?? [graded]).map((one) => one.digest), withheld.policy(id)]),
  ]).slice(0, 12)

/**
 * [SC52] Records the course of a server. Returns false if a server with another course is running, unless this one
 * knows that it `isAlone`. The clock is the database's, because those of several machines may differ.
 */
export async function claimCourse(db: Db, own: string, isAlone = false): Promise<boolean> {
  const row = { digest: own, seen_at: sql<Date>`now()` }
  const mayReplace = sql<boolean>`${isAlone} or served_course.digest = ${own} or served_course.seen_at < ${EXPIRED}`
  const claimed = await db
    .insertInto('served_course')
    .values(row)
    .onConflict((known) => known.column('is_only').doUpdateSet(row).where(mayReplace))
    .returning('digest')
    .executeTakeFirst()
  return claimed !== undefined
}

/** [SC52] Whether a process with this course may grade: no server has recorded another. */
export const isServed = async (db: Db, own: string): Promise<boolean> =>
  (await db.selectFrom('served_course').select('digest').where('digest', '!=', own).executeTakeFirst()) === undefined
