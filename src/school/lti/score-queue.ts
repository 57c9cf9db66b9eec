import { sql } from 'kysely'
import { TOTAL } from '../../contract/school-lti.ts'
import type { Db } from '../database/tables.ts'
import type { Jobs } from '../pg-boss.ts'
import type { School } from '../school.ts'

/** Without `lesson`, all lessons. The total is always included. Without `user`, all learners. */
interface Scores {
  classId: string
  lesson?: string
  user?: string
}

/** [SC45] Has these grades sent to the class's platform, if it has one. `db` is a transaction. */
export async function queueScores(school: School, db: Db, { classId, lesson, user }: Scores): Promise<void> {
  // Most classes have no platform, and merely planning the statement below takes milliseconds.
  if (!(await db.selectFrom('lti_columns').select('id').where('class_id', '=', classId).executeTakeFirst())) return
  // grading.yaml can give points to somebody who has handed in nothing.
  const naming = [...school.syllabus.values()].filter(({ named }) => named.length > 0).map(({ id }) => id)
  const isOwn = sql`(one.class_id, one.user_id, one.lesson) = (col.class_id, members.user_id, col.lesson)`
  const { rows } = await sql<{ column: string; user: string }>`
    insert into lti_scores (column_id, user_id, state)
    select col.id, user_id, 'waiting'
    from lti_columns col join lti_courses using (class_id) join members using (class_id)
      join lti_identities using (user_id, realm)
    where class_id = ${classId} and role = 'learner'
      and col.lesson in (coalesce(${lesson ?? null}, col.lesson), ${TOTAL}) and user_id = coalesce(${user ?? null}::uuid, user_id)
      and (
        col.lesson = any(${[...naming, TOTAL]}::text[])
        or exists (select from lti_scores one where (one.column_id, one.user_id) = (col.id, members.user_id))
        or exists (select from held_submissions one where key is not null and ${isOwn})
        or exists (select from decisions one where ${isOwn})
        or members.accommodation is not null
      )
    order by 1, 2
    on conflict (column_id, user_id) do update set state = 'waiting', problem = '', revision = lti_scores.revision + 1
    returning column_id as "column", user_id as "user"`.execute(db)
  await sendAll(school, db, rows)
}

/** One score is sent by one server at a time, so an older figure cannot overtake a newer one. */
const sendAll = ({ queue }: School, db: Db, scores: readonly Jobs['passback'][]): Promise<unknown> =>
  queue.sendAll(
    db,
    'passback',
    scores.map((data) => ({ data, group: { id: `${data.column} ${data.user}` } })),
  )

/** [SC110] [SC111] Has the scores sent that a deadline has changed, and the totals of those who have joined. */
export const queueDueScores = (school: School): Promise<void> =>
  school.db.transaction().execute(async (db) => {
    const due = await sql<Jobs['passback']>`
      update lti_scores set state = 'waiting', problem = '', revision = revision + 1, resend_at = null
      where resend_at <= ${new Date(school.now())} returning column_id as "column", user_id as "user"`.execute(db)
    const first = await sql<Jobs['passback']>`
      insert into lti_scores (column_id, user_id, state)
      select col.id, user_id, 'waiting'
      from lti_columns col join lti_courses using (class_id) join members using (class_id)
        join lti_identities using (user_id, realm)
      where col.lesson = ${TOTAL} and role = 'learner'
      on conflict do nothing returning column_id as "column", user_id as "user"`.execute(db)
    await sendAll(school, db, [...due.rows, ...first.rows])
  })
