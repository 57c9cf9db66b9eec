import { sql, type Selectable } from 'kysely'
import type { ActionInHistory } from '../../contract/school-actions.ts'
import { LATEST_MIGRATION } from '../database/migrate.ts'
import type { Db, Tables } from '../database/tables.ts'
import type { Call } from '../http/route.ts'

export type ActionRow = Selectable<Tables['actions']>

/** An action, and the latest step of its chain, which is the one whose changes an undo takes back. */
export interface Chain {
  id: string
  isUndone: boolean
  last: ActionRow
}

/** [SC146] A condition on a row with an `action_id`: no action has added it, or one that is in force. */
export const IS_IN_FORCE = sql<boolean>`coalesce((
  select (max(later.step) - min(own.step)) % 2 = 0 from actions own join actions later using (original_id)
  where own.id = action_id), true)`

/** Finds those of these actions that have changed this class. */
export async function loadChains(db: Db, classId: string, ids: readonly string[]): Promise<Chain[]> {
  const rows = await db
    .selectFrom('actions as own')
    .innerJoin('actions as last', 'last.original_id', 'own.original_id')
    .distinctOn('own.id')
    .selectAll('last')
    .select(['own.id as own_id', 'own.step as own_step'])
    .where(sql<boolean>`own.id = any(${ids}::uuid[]) and ${classId} in (own.class_id, own.other_class_id)`)
    .orderBy('own.id')
    .orderBy('last.step', 'desc')
    .execute()
  return rows.map(({ own_id, own_step, ...last }) => ({ id: own_id, isUndone: (last.step - own_step) % 2 === 1, last }))
}

type Who = Pick<Call<'staff'>, 'inClass' | 'caller'>

/** [SC149] An assistant can undo only what they have done as one. */
export const hasRightToUndo = ({ inClass, caller }: Who, last: ActionRow): boolean =>
  inClass.role === 'instructor' || (last.is_by_assistant && last.author_id === caller.id)

/** A migration may have changed what the recorded rows mean. */
export const isFromBeforeUpgrade = ({ migration }: ActionRow): boolean => migration !== LATEST_MIGRATION

export const toActionInHistory = (who: Who, { id, isUndone, last }: Chain): ActionInHistory => ({
  id,
  isUndone,
  canUndo: !isUndone && hasRightToUndo(who, last) && !isFromBeforeUpgrade(last),
})

const timeText = (at: Date): string =>
  `${at.toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short', timeZone: 'UTC' })} UTC`

/** Names a chain by its original action, such as “the change of dates on 3 Jan 2027, 10:00 UTC”. */
export async function describeChain(db: Db, { original_id }: Pick<ActionRow, 'original_id'>): Promise<string> {
  const original = db.selectFrom('actions').select(['what', 'at']).where('id', '=', original_id)
  const { what, at } = await original.executeTakeFirstOrThrow()
  return `the ${what} on ${timeText(at)}`
}
