import { sql } from 'kysely'
import type { Db } from '../database/tables.ts'
import { findHolders } from '../groups/holders.ts'
import { queueScores } from '../lti/score-queue.ts'
import type { School } from '../school.ts'

/** Whose grades in a lesson may have changed. Without `user`, those of the whole class. */
export interface Change {
  classId: string
  lesson: string
  user?: string
}

/** [SC60] Call this in the transaction `db` that changes submissions or decisions, unless it calls one of those below. */
export async function factsChanged(db: Db, { classId, user }: Omit<Change, 'lesson'>): Promise<void> {
  await db
    .updateTable('members')
    .set({ grades_revision: sql`gen_random_uuid()` })
    .where('class_id', '=', classId)
    .$if(user !== undefined, (all) => all.where('user_id', '=', user!))
    .execute()
}

/** The same for several members. Their rows are locked in order, or partners who hand in together would wait for each other. */
export async function factsOfSomeChanged(db: Db, classId: string, users: readonly string[]): Promise<void> {
  await sql`update members set grades_revision = gen_random_uuid() where class_id = ${classId} and user_id in (
    select user_id from members where class_id = ${classId} and user_id = any(${users}::uuid[]) order by user_id for no key update
  )`.execute(db)
}

/** [SC120] Call this in the transaction `db` that adds, grades or marks a submission. Returns those for whom it counts. */
export async function submissionChanged(school: School, db: Db, submission: string): Promise<string[]> {
  const told: string[] = []
  // This may have had to wait for a change of groups, so it asks until it finds nobody new.
  for (;;) {
    const { classId, lesson, users } = await findHolders(db, submission)
    const others = users.filter((user) => !told.includes(user))
    if (others.length === 0) return users
    await factsOfSomeChanged(db, classId, others)
    for (const user of others) await queueScores(school, db, { classId, lesson, user })
    told.push(...others)
  }
}

/** Call this in the transaction `db` that changes one learner's decisions, or a class's rules. */
export async function standingsChanged(school: School, db: Db, change: Change): Promise<void> {
  if (change.user !== undefined) await factsChanged(db, change)
  await queueScores(school, db, change)
}

/** Call this in the transaction `db` that changes a class's learners, their names or its roster: grading.yaml names them. */
export async function learnersChanged(school: School, db: Db, classId: string): Promise<void> {
  for (const { id: lesson, named } of school.syllabus.values())
    if (named.length > 0) await queueScores(school, db, { classId, lesson })
}

/** [SC120] Call this in the transaction `db` that brings somebody's work into a class where they may have partners. */
export async function workArrived(school: School, db: Db, class_id: string, user_id: string): Promise<void> {
  const whose = { class_id, user_id }
  const lessons = db
    .selectFrom('group_members')
    .select('lesson')
    .where((is) => is.and(whose))
  const own = db
    .selectFrom('submissions')
    .select('id')
    .where((is) => is.and(whose))
  for (const { id } of await own.where('lesson', 'in', lessons).execute()) await submissionChanged(school, db, id)
}
