import { setTimeout as pause } from 'node:timers/promises'
import { sql } from 'kysely'
import { isOfEarlierVersion, isUpToDate } from '../database/migrate.ts'
import type { Db } from '../database/tables.ts'
import { CONFIRM_MS, EXPIRED } from './served-course.ts'

/**
 * Release 0.1 does not record its servers. But in every release, each server and worker monitors the queue, which
 * records the time every few seconds.
 */
async function isUsedByEarlierVersion(db: Db): Promise<boolean> {
  const queue = await sql<{ name: string | null }>`select to_regclass('pgboss.queue')::text as name`.execute(db)
  if (queue.rows[0]!.name === null) return false
  const recent = await sql`select 1 from pgboss.queue where monitor_claim_on > ${EXPIRED}`.execute(db)
  return recent.rows.length > 0 && !(await isUpToDate(db))
}

/** [SC67] An earlier version cannot store submissions in upgraded tables, so the upgrade has to wait until it is gone. */
export async function waitForEarlierVersion(db: Db, say: (text: string) => void): Promise<void> {
  if (!(await isUsedByEarlierVersion(db))) return
  say(
    'An earlier version of Faultline uses this database, or has just stopped. This version upgrades the database 15 s ' +
      'after the last old server and worker have stopped.',
  )
  while (await isUsedByEarlierVersion(db)) await pause(CONFIRM_MS)
}

/** [SC67] A worker may restart by itself once the new version is installed, before a server has made a backup. */
export async function waitForUpgrade(db: Db, say: (text: string) => void): Promise<void> {
  if (!(await isOfEarlierVersion(db))) return
  say('The database is from an earlier version. This worker waits until a server has upgraded it.')
  while (await isOfEarlierVersion(db)) await pause(CONFIRM_MS)
}
