import * as z from 'zod/mini'
import type { Db } from '../database/tables.ts'
import { selectRunningDefences } from '../defences/sittings.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError, route } from '../http/route.ts'

export const isClassArchived = async (db: Db, classId: string): Promise<boolean> =>
  (await db.selectFrom('classes').select('is_archived').where('id', '=', classId).executeTakeFirstOrThrow()).is_archived

export const admitsNobody = (): HttpError =>
  new HttpError(410, 'This class is archived, so nobody can join it. Ask your instructor for the current class.')

/** [SC125] Archives a class, or brings it back. */
export const ARCHIVE_ROUTE = route({
  method: 'PUT',
  path: '/api/classes/:class/archive',
  access: 'instructor',
  worksWhenArchived: true,
  body: z.object({ isArchived: z.boolean() }),
  handle: ({ school, inClass: { id: class_id }, caller, body: { isArchived } }) =>
    school.db.transaction().execute(async (db) => {
      const other = db.updateTable('classes').where('id', '=', class_id).where('is_archived', '!=', isArchived)
      if (!(await other.set({ is_archived: isArchived }).returning('id').executeTakeFirst())) return
      const running = db
        .selectFrom('sittings')
        .select('id')
        .where('class_id', '=', class_id)
        .where('ending', 'is', null)
        .where('ends_at', '>', new Date(school.now()))
      if (isArchived && (await running.executeTakeFirst()))
        throw new HttpError(409, 'Somebody is sitting an exam in this class. Archive it once the sitting has ended.')
      const defending = selectRunningDefences(db).where('class_id', '=', class_id)
      if (isArchived && (await defending.where('ends_at', '>', new Date(school.now())).executeTakeFirst()))
        throw new HttpError(409, 'Somebody is sitting a defence in this class. Archive it once that has ended.')
      const text = isArchived ? 'The class was archived.' : 'The class was brought back from the archive.'
      await recordEvents(db, school.now(), [{ class_id, kind: 'class', text, author_id: caller.id }])
    }),
})
