import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'
import { MINUTE } from '../limits.ts'
import type { School } from '../school.ts'

/** Anybody can ask, so a finding is repeated for this long. */
const FRESH_MS = 1000
/** Submissions may wait this long without any sign of a grader. */
const STALLED_MS = 2 * MINUTE
/** How often a grader reports that it is still at work on one submission. */
const STILL_GRADING_MS = 30_000

export type Health = 'ok' | 'cannot-store' | 'cannot-grade'

/** The clock is the database's, because those of several machines may differ. */
function record(db: Db, column: 'checked_at' | 'graded_at') {
  const row = { [column]: sql<Date>`now()` }
  return db
    .insertInto('health')
    .values(row)
    .onConflict((known) => known.column('is_only').doUpdateSet(row))
}

/** It has no time while it is running. */
interface Check {
  health: Promise<Health>
  at?: number
}

const latest = new WeakMap<School, Check>()

/** [SC55] However many ask, a server checks at most once a second. */
export function checkSchoolHealth(school: School): Promise<Health> {
  const known = latest.get(school)
  if (known && (known.at === undefined || Math.abs(school.now() - known.at) < FRESH_MS)) return known.health
  const next: Check = { health: check(school) }
  latest.set(school, next)
  return next.health.finally(() => (next.at = school.now()))
}

async function check({ db, log, now }: School): Promise<Health> {
  try {
    const stalledSince = sql`now() - ${STALLED_MS} * interval '1 millisecond'`
    const { isMoving } = await record(db, 'checked_at')
      .returning(sql<boolean | null>`graded_at > ${stalledSince}`.as('isMoving'))
      .executeTakeFirstOrThrow()
    const overdue = db
      .selectFrom('submissions')
      .select('id')
      .where('key', 'is', null)
      .where('at', '<', new Date(now() - STALLED_MS))
    if (isMoving || (await overdue.limit(1).executeTakeFirst()) === undefined) return 'ok'
    log.error('submissions are waiting, and no grader has made progress for two minutes. Check the workers.')
    return 'cannot-grade'
  } catch (err) {
    log.error({ err }, 'the health check could not write to the database')
    return 'cannot-store'
  }
}

/**
 * [SC55] Does a grader's work on one submission, and records it as progress: when it succeeds, and meanwhile for as long
 * as its checks may take. A grader that hangs, or that fails again and again, makes none.
 */
export async function withProgressHeartbeat(
  { db, log }: School,
  seconds: number,
  grade: () => Promise<void>,
): Promise<void> {
  const report = () =>
    record(db, 'graded_at')
      .execute()
      .catch((err: unknown) => log.warn({ err }, 'recording the grader’s progress failed'))
  let reports = Math.ceil((seconds * 1000) / STILL_GRADING_MS)
  const timer = setInterval(() => reports-- > 0 && void report(), STILL_GRADING_MS)
  await grade().finally(() => clearInterval(timer))
  await report()
}
