import { randomUUID } from 'node:crypto'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { grantExtraTime } from '../exams/extra-time.ts'
import { notFound } from '../http/route.ts'
import type { School } from '../school.ts'
import { enqueueUnlessBusy } from '../submissions/enqueue.ts'
import { updateSitting } from './sittings.ts'
import type { SittingRow } from './tables.ts'

export const ANSWERS_FILE = 'answers.json'

/** An answer that was sent in the last second may take so long to arrive. */
const LAST_CALL_MS = 5000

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

type Sought = Pick<SittingRow, 'id'> & Partial<Pick<SittingRow, 'class_id' | 'user_id'>>

/** Locks a sitting that has begun. `db` is a transaction. */
export async function lockSitting(db: Db, sought: Sought): Promise<SittingRow> {
  const begun = db.selectFrom('defence_sittings').where('begun_at', 'is not', null)
  const one = begun.where((is) => is.and(sought))
  const owner = await one.select('user_id').executeTakeFirst()
  // Whatever changes a sitting, or moves it to another class, locks the account first.
  if (owner) await lockAccount(db, owner.user_id)
  const found = await one.selectAll().forUpdate().executeTakeFirst()
  if (found === undefined) throw notFound('defence')
  return found
}

/** Locks it, ends it if its time was up `at` that moment, and acts on it. */
export function withSitting<T>(
  school: School,
  sought: Sought,
  at: number,
  act: (db: Db, sitting: SittingRow) => Promise<T>,
): Promise<T> {
  return school.db.transaction().execute(async (db) => {
    const found = await lockSitting(db, sought)
    const isOver = found.ended_at !== null || at >= found.ends_at!.getTime() + LAST_CALL_MS
    return act(db, isOver && found.submission_id === null ? await endSitting(school, db, found) : found)
  })
}

/** [DF25] Ends the sittings whose time is up, and submits those that could not be submitted when they ended. */
export async function settleDefences(
  school: School,
  whose: { class_id?: string; user_id?: string } = {},
): Promise<void> {
  // A crash may have come between a decision and its effect.
  await grantExtraTime(school, whose)
  const due = await school.db
    .selectFrom('defence_sittings')
    .select('id')
    .where((is) => is.and(whose))
    .where('submission_id', 'is', null)
    .where((is) => is('ends_at', '<=', new Date(school.now() - LAST_CALL_MS)).or('ended_at', 'is not', null))
    .execute()
  for (const sitting of due) await withSitting(school, sitting, school.now(), async () => {})
}
