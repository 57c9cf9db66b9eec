import { plural } from '../../lib/plural.ts'
import type { Db } from '../database/tables.ts'
import { refuseUnlessReopenable } from '../exams/reopen.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError, type Call } from '../http/route.ts'
import { hasBegun, listOutlines, updateSitting } from './sittings.ts'
import type { SittingRow } from './tables.ts'

/** [DF25] Lets the candidate answer the rest of a sitting that the transaction `db` has locked. */
export async function reopenDefence(
  { school, caller, body: { minutes, reason } }: Call<'instructor', { minutes: number; reason: string }>,
  db: Db,
  sitting: SittingRow,
): Promise<void> {
  const { id, class_id, user_id, lesson } = sitting
  const latest = (await listOutlines(db, { class_id, user_id, lesson })).find(hasBegun)!
  refuseUnlessReopenable(sitting, latest.id === id)
  const open = sitting.challenges!.length - sitting.answered
  if (open === 0)
    throw new HttpError(409, 'Every challenge has its answer, which is final. Allow an extra attempt instead.')
  const now = school.now()
  await updateSitting(db, sitting)
    .set({ reopened_at: new Date(now), reopened_minutes: minutes })
    .execute()
  const text = `Reopened the defence, with ${plural(minutes, 'minute')} for ${plural(open, 'challenge')}.`
  await recordEvents(db, now, [{ class_id, user_id, lesson, kind: 'exam', text, author_id: caller.id, reason }])
}
