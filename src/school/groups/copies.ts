import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'
import { LIMITS } from '../limits.ts'
import type { School } from '../school.ts'

interface Cell {
  class_id: string
  user_id: string
  lesson: string
}

/** Makes a learner's own records name the submission `to` in place of `from`, which is the same hand-in. */
async function repoint(db: Db, { class_id, user_id, lesson }: Cell, from: string, to: string): Promise<void> {
  await sql`update defence_sittings set work_id = ${to} where work_id = ${from} and user_id = ${user_id}`.execute(db)
  await sql`update seen_grades set seen = replace(seen::text, ${from}, ${to})::json
    where class_id = ${class_id} and user_id = ${user_id} and lesson = ${lesson}`.execute(db)
}

/** [SC119] A mark that is stored again, under another id, is no news to whoever has seen it. */
async function copyMark(db: Db, { class_id, user_id, lesson }: Cell, mark: number, to: string): Promise<void> {
  await sql`with copied as (
      insert into marks (class_id, lesson, submission_id, choice, feedback, at, author_id)
      select class_id, lesson, ${to}::uuid, choice, feedback, at, author_id from marks where id = ${mark} returning id
    )
    update seen_grades
    set mark_aliases = mark_aliases || jsonb_build_object(id::text, coalesce(mark_aliases->>${String(mark)}::text, ${String(mark)})::integer)
    from copied where class_id = ${class_id} and user_id = ${user_id} and lesson = ${lesson}`.execute(db)
}

/** Gives a learner personal copies of some hand-ins in a lesson, with their marks and regrades. `db` is a transaction. */
export async function copyHandIns(school: School, db: Db, cell: Cell, originals: readonly string[]): Promise<void> {
  const copies = new Map(originals.map((id) => [id, randomUUID()]))
  for (const [original, copy] of copies) {
    const { rows } = await sql<{ key: string | null }>`
      insert into submissions (id, user_id, copy_of, sender_id, class_id, lesson, files, at, fingerprint, key, grade, summary, failed)
      select ${copy}::uuid, ${cell.user_id}::uuid, id, coalesce(user_id, sender_id), class_id, lesson, files, at, fingerprint,
        key, grade, summary, failed
      from submissions where id = ${original} returning key`.execute(db)
    const regrades = await sql<{ regrade: string; key: string | null }>`
      insert into regrade_results (submission_id, regrade_id, key, grade, summary, failed, replaced_grade, replaced_summary)
      select ${copy}::uuid, regrade_id, key, grade, summary, failed, replaced_grade, replaced_summary
      from regrade_results where submission_id = ${original} returning regrade_id as regrade, key`.execute(db)
    // These come after the original's jobs, whose grades they then reuse.
    const jobs = [...rows, ...regrades.rows].flatMap(({ key, ...job }) =>
      key === null ? [{ data: { ...job, submission: copy }, priority: -LIMITS.waiting }] : [],
    )
    await school.queue.sendAll(db, 'grade', jobs)
    await repoint(db, cell, original, copy)
  }
  const marks = db.selectFrom('marks').select(['id', 'submission_id']).where('submission_id', 'in', originals)
  for (const { id, submission_id } of await marks.orderBy('id').execute())
    await copyMark(db, cell, id, copies.get(submission_id)!)
}

/** Deletes a personal copy whose original is in the same class. `db` is a transaction. */
export async function dropCopy(db: Db, id: string): Promise<void> {
  const copy = db.selectFrom('submissions').select(['class_id', 'user_id', 'lesson', 'copy_of']).where('id', '=', id)
  const { copy_of, user_id, ...place } = await copy.executeTakeFirstOrThrow()
  await repoint(db, { ...place, user_id: user_id! }, id, copy_of!)
  await db.deleteFrom('submissions').where('id', '=', id).execute()
}
