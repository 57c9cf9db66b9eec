import { randomUUID } from 'node:crypto'
import type { AttemptKind } from '../attempts/timed-attempt.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'
import { enqueueUnlessBusy } from '../submissions/enqueue.ts'
import { updateSitting } from './sittings.ts'
import type { SittingRow } from './tables.ts'

export const ANSWERS_FILE = 'answers.json'

/** [DF25] Ends a sitting that the transaction `db` has locked, and submits its answers. */
export async function endSitting(school: School, db: Db, sitting: SittingRow): Promise<SittingRow> {
  const { class_id, user_id, lesson, answers, begun_at, ends_at } = sitting
  const ended_at = sitting.ended_at ?? new Date(Math.min(school.now(), ends_at!.getTime()))
  // A sitting that began in time is not late. One that was reopened is the same attempt as before.
  const work = { id: randomUUID(), class_id, user_id, lesson, at: begun_at!.getTime(), fingerprint: sitting.id }
  const isQueued = await enqueueUnlessBusy(school, db, { ...work, files: { [ANSWERS_FILE]: JSON.stringify(answers) } })
  const change = { ended_at, submission_id: isQueued ? work.id : null }
  await updateSitting(db, sitting).set(change).execute()
  return { ...sitting, ...change }
}

export const DEFENCES: AttemptKind<SittingRow> = {
  name: 'defence',
  table: 'defence_sittings',
  // An answer that was sent in the last second may take so long to arrive.
  graceMs: 5000,
  timeOf: ({ arrivedAt }) => arrivedAt,
  async lock(db, sought) {
    const begun = db.selectFrom('defence_sittings').where('begun_at', 'is not', null)
    const one = begun.where((is) => is.and(sought))
    const owner = await one.select('user_id').executeTakeFirst()
    // Whatever changes a sitting, or moves it to another class, locks the account first.
    if (owner) await lockAccount(db, owner.user_id)
    return one.selectAll().forUpdate().executeTakeFirst()
  },
  close: endSitting,
}
