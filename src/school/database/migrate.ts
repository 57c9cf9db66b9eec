import { sql } from 'kysely'
import { getErrorMessage } from '../../lib/error-message.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { attachTriggers } from '../actions/triggers.ts'
import { lock } from './lock.ts'
import { ACCOUNTS_AND_GRADES } from './migrations/001-accounts-and-grades.ts'
import { SAVED_WORK } from './migrations/002-saved-work.ts'
import { TEACHING } from './migrations/003-teaching.ts'
import { EXAMS } from './migrations/004-exams.ts'
import { LTI } from './migrations/005-lti.ts'
import { OPERATIONS } from './migrations/006-operations.ts'
import { SIGN_IN } from './migrations/009-sign-in.ts'
import { EXAM_EDITIONS } from './migrations/010-exam-editions.ts'
import { PLATFORMS } from './migrations/011-platforms.ts'
import { STEP_TIMES } from './migrations/012-step-times.ts'
import { CLASS_LESSONS } from './migrations/013-class-lessons.ts'
import { COLLEGE_SIGN_IN } from './migrations/014-college-sign-in.ts'
import { SCHEMES_AND_MARKS } from './migrations/015-schemes-and-marks.ts'
import { LESSON_DRAFTS } from './migrations/016-lesson-drafts.ts'
import { SECTIONS } from './migrations/017-sections.ts'
import { DEFENCES } from './migrations/018-defences.ts'
import { PENDING_UPGRADES } from './migrations/019-pending-upgrades.ts'
import { PLATFORM_RESULTS } from './migrations/020-platform-results.ts'
import { SAFE_DEFAULTS } from './migrations/021-safe-defaults.ts'
import { GROUP_WORK } from './migrations/022-group-work.ts'
import { UPGRADE_FROM_1_1 } from './migrations/023-upgrade-from-1-1.ts'
import { ACTIONS } from './migrations/024-actions.ts'
import { DROPPED_GRADES } from './migrations/025-dropped-grades.ts'
import type { Db } from './tables.ts'
import { RECORDED_FACTS } from './migrations/007-recorded-facts.ts'
import { HEALTH } from './migrations/008-operations.ts'

/** The statements of each migration, in the order of the names. Never edit one that was released: add the next. */
const MIGRATIONS: Record<string, readonly string[]> = {
  '001-accounts-and-grades': ACCOUNTS_AND_GRADES,
  '002-saved-work': SAVED_WORK,
  '003-teaching': TEACHING,
  '004-exams': EXAMS,
  '005-lti': LTI,
  '006-operations': OPERATIONS,
  '007-recorded-facts': RECORDED_FACTS,
  '008-operations': HEALTH,
  '009-sign-in': SIGN_IN,
  '010-exam-editions': EXAM_EDITIONS,
  '011-platforms': PLATFORMS,
  '012-step-times': STEP_TIMES,
  '013-class-lessons': CLASS_LESSONS,
  '014-college-sign-in': COLLEGE_SIGN_IN,
  '015-schemes-and-marks': SCHEMES_AND_MARKS,
  '016-lesson-drafts': LESSON_DRAFTS,
  '017-sections': SECTIONS,
  '018-defences': DEFENCES,
  '019-pending-upgrades': PENDING_UPGRADES,
  '020-platform-results': PLATFORM_RESULTS,
  '021-safe-defaults': SAFE_DEFAULTS,
  '022-group-work': GROUP_WORK,
  '023-upgrade-from-1-1': UPGRADE_FROM_1_1,
  '024-actions': ACTIONS,
  '025-dropped-grades': DROPPED_GRADES,
}

export const isKnownMigration = (name: string): boolean => Object.hasOwn(MIGRATIONS, name)

export const LATEST_MIGRATION = Object.keys(MIGRATIONS).at(-1)!

/** Null if the database is empty. This changes nothing in it. */
async function findLastMigration(db: Db): Promise<string | null> {
  const last = await sql<{ name: string }>`select max(name) as name from kysely_migration`.execute(db).catch(() => null)
  return last?.rows[0]?.name ?? null
}

export const isUpToDate = async (db: Db): Promise<boolean> => (await findLastMigration(db)) === LATEST_MIGRATION

export const isOfEarlierVersion = async (db: Db): Promise<boolean> =>
  ((await findLastMigration(db)) ?? LATEST_MIGRATION) < LATEST_MIGRATION

/** [SC67] Brings the schema up to date, or up to `last`, in one transaction. Processes that start together take turns. */
export async function migrate(db: Db, last?: string): Promise<void> {
  try {
    await (db.isTransaction ? runPending(db, last) : db.transaction().execute((trx) => runPending(trx, last)))
  } catch (error) {
    if (error instanceof UsageError) throw error
    throw new UsageError(`the database could not be upgraded, and was left as it was: ${getErrorMessage(error)}`)
  }
}

/**
 * Kysely's own migrator takes a session's lock, which a pooler such as PgBouncer leaves behind on a shared connection.
 * The table is still Kysely's, so that release 0.1 recognises a database that is too new for it.
 */
async function runPending(db: Db, last: string | undefined): Promise<void> {
  await lock(db, 'faultline migrations')
  await sql`create table if not exists kysely_migration (
    name varchar(255) primary key, "timestamp" varchar(255) not null
  )`.execute(db)
  const done = (await sql<{ name: string }>`select name from kysely_migration`.execute(db)).rows.map(({ name }) => name)
  if (!done.every(isKnownMigration))
    throw new UsageError(
      'a newer Faultline has upgraded this database. Run that version, or restore a backup from before the upgrade.',
    )
  const pending = Object.entries(MIGRATIONS).filter(([name]) => !done.includes(name) && name <= (last ?? name))
  for (const [name, statements] of pending) {
    for (const statement of statements) await sql.raw(statement).execute(db)
    await sql`insert into kysely_migration values (${name}, to_json(clock_timestamp()) #>> '{}')`.execute(db)
  }
  if (pending.length > 0 && (last ?? LATEST_MIGRATION) === LATEST_MIGRATION) await attachTriggers(db)
}
