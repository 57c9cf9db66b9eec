import { sql } from 'kysely'
import { refuseArchivingMidSitting } from '../classes/archive.ts'
import type { Db } from '../database/tables.ts'
import { refuseIfDefended } from '../defences/schedule.ts'
import { HttpError, type Call } from '../http/route.ts'
import { lessonsOfClass } from '../lessons/class-view.ts'
import { refuseRenamingStaff } from '../teaching/roster.ts'
import type { ActionRow } from './chain.ts'
import type { RowValues } from './tables.ts'

/** What an undo has just changed, apart from grades. `db` is its transaction. */
interface Undone {
  call: Call<'staff'>
  db: Db
  last: ActionRow
  rows: { table_name: string; user_id: string | null; lesson: string | null; before: Values; after: Values }[]
}

type Values = RowValues | null

const rowsOf = ({ rows }: Undone, table: string) => rows.filter(({ table_name }) => table_name === table)

/** Whoever has made an instructor, or renamed somebody, can take that back. */
async function keepOwnersRights(undone: Undone): Promise<void> {
  const { call, db, last } = undone
  if (call.caller.isOwner || last.author_id === call.caller.id) return
  if (rowsOf(undone, 'members').some(({ before }) => before?.['role'] === 'instructor'))
    throw new HttpError(403, 'Only the school’s owner can remove an instructor’s role.')
  for (const { user_id } of rowsOf(undone, 'users')) await refuseRenamingStaff(db, call.caller, user_id!)
}

async function keepSittingsOutOfArchive(undone: Undone): Promise<void> {
  if (rowsOf(undone, 'classes').some(({ after }) => after?.['is_archived'] === 'true'))
    await refuseArchivingMidSitting(undone.db, undone.last.class_id, undone.call.school.now())
}

async function keepDefences(undone: Undone): Promise<void> {
  for (const { lesson, after } of rowsOf(undone, 'defences'))
    if (after === null) await refuseIfDefended(undone.db, { class_id: undone.last.class_id, lesson: lesson! })
}

async function keepLessons(undone: Undone): Promise<void> {
  const [{ call, db, last }, changed] = [undone, rowsOf(undone, 'class_lessons').map(({ lesson }) => lesson!)]
  if (changed.length === 0) return
  const lessons = await lessonsOfClass(call.school, last.class_id, db)
  if (lessons.every(({ isWithdrawn }) => isWithdrawn))
    throw new HttpError(409, 'Undoing this would leave the class without a lesson. Add or restore another first.')
  const gone = changed.filter((id) => call.school.syllabus.has(id) && !lessons.some((one) => one.id === id))
  for (const table of ['submissions', 'decisions', 'check_runs']) {
    const { rows } = await sql`select 1 from ${sql.id(table)}
      where class_id = ${last.class_id} and lesson = any(${gone}::text[]) limit 1`.execute(db)
    if (rows.length > 0)
      throw new HttpError(
        409,
        'This lesson now has work or grades, which undoing this action would hide. Withdraw the lesson under Lessons instead.',
      )
  }
}

const GUARDS = [keepOwnersRights, keepSittingsOutOfArchive, keepDefences, keepLessons]
const GUARDED = ['members', 'users', 'classes', 'defences', 'class_lessons']

/** [SC148, SC149] Refuses an undo that has left a class as no action may. `db` is its transaction, and `undo` its id. */
export async function refuseForbiddenResult(call: Call<'staff'>, db: Db, last: ActionRow, undo: string): Promise<void> {
  const rows = await db
    .selectFrom('action_rows')
    .select(['table_name', 'user_id', 'lesson', 'before', 'after'])
    .where('action_id', '=', undo)
    .where('table_name', 'in', GUARDED)
    .execute()
  for (const guard of GUARDS) await guard({ call, db, last, rows })
}
