import { sql } from 'kysely'
import type { Person } from '../../contract/school-teach.ts'
import type { Db } from '../database/tables.ts'
import { standingsChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { LIMITS } from '../limits.ts'
import type { School } from '../school.ts'

/** The other learners in somebody's group. */
export const listPartners = (db: Db, classId: string, user: string): Promise<Person[]> =>
  db
    .selectFrom('members as own')
    .innerJoin('members as other', (join) =>
      join.onRef('other.class_id', '=', 'own.class_id').onRef('other.group_name', '=', 'own.group_name'),
    )
    .innerJoin('users', 'users.id', 'other.user_id')
    .select(['users.id', 'users.name'])
    .where((is) =>
      is.and({ 'own.class_id': classId, 'own.user_id': user, 'own.role': 'learner', 'other.role': 'learner' }),
    )
    .where('other.user_id', '!=', user)
    .where('deleted_at', 'is', null)
    .orderBy('users.name')
    .execute()

/**
 * [SC120] Gives a learner their own copy of a hand-in, unless they have one. Each member thus has their own deadline,
 * attempts and grade, and keeps them when groups change. `db` is a transaction.
 */
export async function copyHandIn(school: School, db: Db, submission: string, user: string): Promise<void> {
  await sql`update submissions set group_hand_in = id where id = ${submission} and group_hand_in is null`.execute(db)
  const { rows } = await sql<{ id: string; classId: string; lesson: string; key: string | null }>`
    insert into submissions (id, user_id, class_id, lesson, files, at, fingerprint, group_hand_in, key, grade, summary, failed)
    select gen_random_uuid(), ${user}::uuid, class_id, lesson, files, at, fingerprint, group_hand_in, key, grade, summary, failed
    from submissions as one
    where id = ${submission}
      and not exists (select from submissions where group_hand_in = one.group_hand_in and user_id = ${user})
    returning id, class_id as "classId", lesson, key`.execute(db)
  for (const { id, classId, lesson, key } of rows) {
    await standingsChanged(school, db, { classId, lesson, user })
    // It comes after the original, whose grade it then reuses.
    if (key === null)
      await school.queue.send(db, 'grade', { submission: id }, { priority: 1 - LIMITS.waiting, group: { id: user } })
  }
}

/** [SC120] Gives a learner the latest mark of the partner whose hand-ins they have just got. `db` is a transaction. */
export async function copyMark(
  school: School,
  db: Db,
  place: { class_id: string; lesson: string },
  partner: string,
  user_id: string,
): Promise<void> {
  const { class_id, lesson } = place
  const mark = await db
    .selectFrom('marks')
    .select(['submission_id', 'choice', 'feedback', 'author_id', 'at'])
    .where((is) => is.and({ ...place, user_id: partner }))
    .orderBy('id', 'desc')
    .executeTakeFirst()
  const copy = mark && (await listGroupCopies(db, class_id, mark.submission_id)).find((one) => one.user_id === user_id)
  if (!copy) return
  const [choice, feedback] = [JSON.stringify(mark.choice), JSON.stringify(mark.feedback)]
  await db
    .insertInto('marks')
    .values({ ...mark, ...place, user_id, submission_id: copy.id, choice, feedback })
    .execute()
  const text = 'The group’s mark now counts for this learner too.'
  await recordEvents(db, school.now(), [{ ...place, user_id, kind: 'mark', text, author_id: mark.author_id }])
  await standingsChanged(school, db, { classId: class_id, lesson, user: user_id })
}

/** A submission, and its copies in the same class if a group has handed it in. */
export const listGroupCopies = (
  db: Db,
  classId: string,
  submission: string,
): Promise<{ id: string; user_id: string }[]> =>
  db
    .selectFrom('submissions')
    .select(['id', 'user_id'])
    .where('class_id', '=', classId)
    .where((is) =>
      is('id', '=', submission).or(
        'group_hand_in',
        '=',
        is.selectFrom('submissions').select('group_hand_in').where('id', '=', submission),
      ),
    )
    .orderBy('user_id')
    .execute()

/** Returns the original of each submission that a group has handed in. */
export async function findGroupHandIns(db: Db, class_id: string, lesson: string): Promise<Map<string, string>> {
  const all = db
    .selectFrom('submissions')
    .select(['id', 'group_hand_in'])
    .where((is) => is.and({ class_id, lesson }))
  return new Map(
    (await all.where('group_hand_in', 'is not', null).execute()).map((one) => [one.id, one.group_hand_in!]),
  )
}
