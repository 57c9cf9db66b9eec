import * as z from 'zod/mini'
import { REOPENED_HOURS } from '../../contract/school-exams.ts'
import { action } from '../actions/action.ts'
import type { Db } from '../database/tables.ts'
import { selectRunningDefences } from '../defences/sittings.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError } from '../http/route.ts'
import { MINUTE } from '../limits.ts'

export const isClassArchived = async (db: Db, classId: string): Promise<boolean> =>
  (await db.selectFrom('classes').select('is_archived').where('id', '=', classId).executeTakeFirstOrThrow()).is_archived

export const admitsNobody = (): HttpError =>
  new HttpError(410, 'This class is archived, so nobody can join it. Ask your instructor for the current class.')

async function hasPendingReopening(db: Db, classId: string, now: number): Promise<boolean> {
  const since = new Date(now - REOPENED_HOURS * 60 * MINUTE)
  const exams = db
    .selectFrom('reopenings')
    .innerJoin('sittings', 'sittings.id', 'sitting_id')
    .select('class_id')
    .where('continued_at', 'is', null)
    .where('reopenings.at', '>', since)
  const defences = db.selectFrom('defence_sittings').select('class_id').where('reopened_at', '>', since)
  const pending = db.selectFrom(exams.union(defences).as('pending')).select('class_id').where('class_id', '=', classId)
  return (await pending.executeTakeFirst()) !== undefined
}

/** [SC125] An archived class could not take the end of a sitting. */
export async function refuseArchivingMidSitting(db: Db, classId: string, now: number): Promise<void> {
  const running = db.selectFrom('sittings').select('id').where('class_id', '=', classId).where('ending', 'is', null)
  if (await running.where('ends_at', '>', new Date(now)).executeTakeFirst())
    throw new HttpError(409, 'Somebody is sitting an exam in this class. Archive it once the sitting has ended.')
  const defending = selectRunningDefences(db).where('class_id', '=', classId)
  if (await defending.where('ends_at', '>', new Date(now)).executeTakeFirst())
    throw new HttpError(409, 'Somebody is sitting a defence in this class. Archive it once the defence has ended.')
  if (await hasPendingReopening(db, classId, now))
    throw new HttpError(
      409,
      'A sitting has been reopened, and its candidate has yet to continue it. Archive the class once they have, or once the reopening has expired.',
    )
}

/** [SC125] Archives a class, or brings it back. */
export const ARCHIVE_ROUTE = action({
  method: 'PUT',
  path: '/api/classes/:class/archive',
  access: 'instructor',
  worksWhenArchived: true,
  what: 'move into or out of the archive',
  body: z.object({ isArchived: z.boolean() }),
  async act({ school, inClass: { id: class_id }, caller, body: { isArchived } }, db) {
    const other = db.updateTable('classes').where('id', '=', class_id).where('is_archived', '!=', isArchived)
    if (!(await other.set({ is_archived: isArchived }).returning('id').executeTakeFirst())) return
    if (isArchived) await refuseArchivingMidSitting(db, class_id, school.now())
    const text = isArchived ? 'The class was archived.' : 'The class was brought back from the archive.'
    await recordEvents(db, school.now(), [{ class_id, kind: 'class', text, author_id: caller.id }])
  },
})
