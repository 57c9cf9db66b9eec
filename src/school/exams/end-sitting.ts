import { randomUUID } from 'node:crypto'
import type { Ending } from '../../contract/school-exams.ts'
import { SITTING_FILE, type SittingRecord } from '../../contract/sitting.ts'
import type { AttemptKind } from '../attempts/timed-attempt.ts'
import type { Db } from '../database/tables.ts'
import { MINUTE } from '../limits.ts'
import type { School } from '../school.ts'
import { enqueueUnlessBusy } from '../submissions/enqueue.ts'
import { loadSittingActions } from './actions.ts'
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
  // The sitting has ended all the same, and `settleAttempts` tries again.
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

export const EXAMS: AttemptKind<Sitting> = {
  name: 'sitting',
  table: 'sittings',
  // `ends_at` already leaves time for the last actions.
  graceMs: 0,
  timeOf: ({ school }) => school.now(),
  lock(db, sought) {
    const one = db.selectFrom('sittings').where((is) => is.and(sought))
    return one.selectAll().forUpdate().executeTakeFirst()
  },
  close: (school, db, one) =>
    one.ending === null ? endSitting(school, db, one, 'expired') : submitted(school, db, one),
}
