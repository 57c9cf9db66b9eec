import { randomUUID } from 'node:crypto'
import type { Ending } from '../../contract/school-exams.ts'
import { SITTING_FILE, type SittingRecord } from '../../contract/sitting.ts'
import type { Db } from '../database/tables.ts'
import { MINUTE } from '../limits.ts'
import type { School } from '../school.ts'
import { enqueueUnlessBusy } from '../submissions/enqueue.ts'
import { loadSittingActions } from './actions.ts'
import { grantExtraTime } from './extra-time.ts'
import type { Sitting } from './tables.ts'

/** [SC34] Ends a sitting that the transaction `db` has locked, and submits it. */
export async function endSitting(school: School, db: Db, sitting: Sitting, ending: Ending): Promise<Sitting> {
  const isExpired = ending === 'expired'
  const change = {
    ending,
    // It is no later for the school having been down.
    ended_at: isExpired ? sitting.ends_at : new Date(school.now()),
    reached: isExpired ? sitting.time_limit : sitting.reached,
  }
  await db.updateTable('sittings').set(change).where('id', '=', sitting.id).execute()
  return submitted(school, db, { ...sitting, ...change })
}

async function submitted(school: School, db: Db, sitting: Sitting): Promise<Sitting> {
  const { class_id, user_id, lesson, edition, seed, report, versions, extra_minutes } = sitting
  const record: SittingRecord = {
    format: 'faultline-sitting',
    version: 1,
    lesson,
    edition,
    seed,
    commands: await loadSittingActions(db, sitting),
    handedIn: sitting.reached,
    report,
    hash: '',
    versions,
    ...(extra_minutes > 0 && { extraMinutes: extra_minutes }),
  }
  const work = { id: randomUUID(), class_id, user_id, lesson, files: { [SITTING_FILE]: JSON.stringify(record) } }
  // The sitting has ended all the same, and `settleSitting` tries again.
  if (!(await enqueueUnlessBusy(school, db, { ...work, ...(await countingAs(db, sitting)) }))) return sitting
  await db.updateTable('sittings').set({ submission_id: work.id }).where('id', '=', sitting.id).execute()
  return { ...sitting, submission_id: work.id }
}

/** [SC38, SC39] Extra time makes no sitting late. One that was reopened is the same attempt as before. */
async function countingAs(db: Db, sitting: Sitting): Promise<{ at: number; fingerprint?: string }> {
  const ended = sitting.ended_at!.getTime()
  const before = await db
    .selectFrom('reopenings')
    .innerJoin('submissions', 'submissions.id', 'submission_id')
    .select('fingerprint')
    .where('sitting_id', '=', sitting.id)
    .executeTakeFirst()
  if (before) return { ...before, at: ended }
  return { at: Math.max(sitting.begun_at.getTime(), ended - sitting.extra_minutes * MINUTE) }
}

/** [SC34] Ends a locked sitting whose time is up, and submits one that could not be submitted when it ended. */
export async function settleSitting(school: School, db: Db, sitting: Sitting): Promise<Sitting> {
  if (sitting.ending !== null) return sitting.submission_id === null ? submitted(school, db, sitting) : sitting
  return sitting.ends_at.getTime() <= school.now() ? endSitting(school, db, sitting, 'expired') : sitting
}

/** Settles the sittings of everybody, or of one user. */
export async function settleAllSittings(school: School, user?: string): Promise<void> {
  // A crash may have come between a decision and its effect.
  await grantExtraTime(school, user === undefined ? {} : { user_id: user })
  const due = await school.db
    .selectFrom('sittings')
    .select('id')
    .where('submission_id', 'is', null)
    .where((where) => where('ends_at', '<=', new Date(school.now())).or('ending', 'is not', null))
    .$if(user !== undefined, (all) => all.where('user_id', '=', user!))
    .execute()
  for (const { id } of due)
    await school.db.transaction().execute(async (db) => {
      const sitting = await db.selectFrom('sittings').selectAll().where('id', '=', id).forUpdate().executeTakeFirst()
      if (sitting) await settleSitting(school, db, sitting)
    })
}
