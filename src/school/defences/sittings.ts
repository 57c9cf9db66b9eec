import type { DefenceSitting } from '../../contract/school-defences.ts'
import { msToNs } from '../../lib/time.ts'
import { findPendingReopening } from '../attempts/reopening.ts'
import type { Db } from '../database/tables.ts'
import type { SittingRow } from './tables.ts'
import { selectSameHandIn } from '../groups/holders.ts'

/** The columns without the challenges, answers and marks, which are many times larger. */
const OUTLINE = [
  ...['id', 'user_id', 'work_id', 'basis_hash', 'obstacle', 'problem', 'challenge_ids', 'practice_revision'],
  ...['repeats', 'redraws', 'begun_at', 'ends_at', 'ended_at', 'moves', 'answered', 'reopened_at'],
  ...['reopened_minutes', 'submission_id'],
] as const satisfies (keyof SittingRow)[]

export type SittingOutline = Pick<SittingRow, (typeof OUTLINE)[number]>

type Whose = Pick<SittingRow, 'class_id' | 'lesson'> & { user_id?: string }

/** The one that has not begun comes first, and then the newest. */
export const listOutlines = (db: Db, whose: Whose): Promise<SittingOutline[]> =>
  db
    .selectFrom('defence_sittings')
    .select(OUTLINE)
    .where((is) => is.and(whose))
    .orderBy('begun_at', 'desc')
    .execute()

export const hasBegun = ({ begun_at }: SittingOutline): boolean => begun_at !== null
export const isRunning = (sitting: SittingOutline): boolean => hasBegun(sitting) && sitting.ended_at === null

export const selectRunningDefences = (db: Db) =>
  db.selectFrom('defence_sittings').select('id').where('begun_at', 'is not', null).where('ended_at', 'is', null)

export const updateSitting = (db: Db, { id }: { id: string }) => db.updateTable('defence_sittings').where('id', '=', id)

export const findReopening = ({ reopened_at: at, reopened_minutes: minutes }: SittingOutline, now: number) =>
  findPendingReopening(at === null ? [] : [{ at, minutes, continued_at: null }], now)

/** The defences that a member may continue. */
export async function listReopened(db: Db, whose: Pick<SittingRow, 'class_id' | 'user_id'>, now: number) {
  const sittings = await db
    .selectFrom('defence_sittings')
    .select([...OUTLINE, 'lesson'])
    .where((is) => is.and(whose))
    .where('reopened_at', 'is not', null)
    .execute()
  return sittings.filter((one) => findReopening(one, now)).map(({ lesson }) => lesson)
}

/** The sitting must have begun. */
export const toDefenceSitting = (one: SittingOutline, now: number): DefenceSitting => ({
  id: one.id,
  begun: one.begun_at!.getTime(),
  size: one.challenge_ids!.length,
  answered: one.answered,
  isRunning: isRunning(one),
  left: msToNs(Math.max(0, one.ends_at!.getTime() - (one.ended_at?.getTime() ?? now))),
  reopened: findReopening(one, now),
})

/** The sittings in which others defend the same hand-in of a group. */
export const listPartnerSittings = (db: Db, { user_id, work_id }: SittingOutline): Promise<SittingOutline[]> =>
  db
    .selectFrom('defence_sittings')
    .select(OUTLINE)
    .where('user_id', '!=', user_id)
    .where('work_id', 'in', selectSameHandIn(db, work_id))
    .execute()
