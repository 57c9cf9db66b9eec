import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'

/** Without `lesson`, all lessons. Without `user`, all learners. */
interface Scores {
  classId: string
  lesson?: string
  user?: string
}

/** [SC45] Has these grades sent to the class's platform, if it has one. `db` is a transaction. */
export async function queueScores({ queue }: School, db: Db, { classId, lesson, user }: Scores): Promise<void> {
  const { rows } = await sql<{ column: string; user: string }>`
    insert into lti_scores (column_id, user_id, state)
    select col.id, user_id, 'waiting'
    from lti_columns col join lti_courses using (class_id) join members using (class_id)
      join lti_identities using (user_id, realm)
    where class_id = ${classId} and role = 'learner'
      and col.lesson = coalesce(${lesson ?? null}, col.lesson) and user_id = coalesce(${user ?? null}::uuid, user_id)
      and (
        (class_id, user_id, col.lesson) in (select class_id, user_id, lesson from submissions where key is not null)
        or (class_id, user_id, col.lesson) in (select class_id, user_id, lesson from decisions)
        or (col.id, user_id) in (select column_id, user_id from lti_scores)
      )
    order by 1, 2
    on conflict (column_id, user_id) do update set state = 'waiting', problem = '', revision = lti_scores.revision + 1
    returning column_id as "column", user_id as "user"`.execute(db)
  // One score is sent by one server at a time, so an older figure cannot overtake a newer one.
  for (const row of rows) await queue.send(db, 'passback', row, { group: { id: `${row.column} ${row.user}` } })
}
