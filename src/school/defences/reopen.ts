import { plural } from '../../lib/plural.ts'
import { refuseUnlessReopenable } from '../attempts/reopening.ts'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'
import { hasBegun, listOutlines, updateSitting } from './sittings.ts'
import type { SittingRow } from './tables.ts'

/** [DF25] Lets the candidate answer the rest of a sitting that the transaction `db` has locked. */
export async function reopenDefence(school: School, db: Db, sitting: SittingRow, minutes: number): Promise<string> {
  const { id, class_id, user_id, lesson } = sitting
  const latest = (await listOutlines(db, { class_id, user_id, lesson })).find(hasBegun)!
  refuseUnlessReopenable(sitting, latest.id === id)
  const open = sitting.challenges!.length - sitting.answered
  if (open === 0)
    throw new HttpError(409, 'Every challenge already has a final answer. Allow an extra attempt instead.')
  await updateSitting(db, sitting)
    .set({ reopened_at: new Date(school.now()), reopened_minutes: minutes })
    .execute()
  return `Reopened the defence, with ${plural(minutes, 'minute')} for ${plural(open, 'challenge')}.`
}
