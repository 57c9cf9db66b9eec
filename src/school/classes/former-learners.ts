import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import { NO_ACCOMMODATION } from '../../contract/school-teach.ts'
import type { Db } from '../database/tables.ts'
import { byName, toRosterEntry, type Learner } from './learners.ts'

/** [SC123] Those who have left a class that still has work of theirs, or a decision about them. */
export const selectFormerLearners = (db: Db, classId: string) => {
  const has = (table: string) =>
    sql`exists (select from ${sql.id(table)} one where (one.class_id, one.user_id) = (former.class_id, former.user_id))`
  return db
    .selectFrom('former_learners as former')
    .where('former.class_id', '=', classId)
    .where(sql<boolean>`not ${has('members')} and (${has('submissions')} or ${has('sittings')} or ${has('decisions')})`)
}

export interface Former extends Learner {
  left: number | null
  movedTo: string | null
}

/** In the order of their names. */
export async function listFormerLearners(db: Db, classId: string): Promise<Former[]> {
  const rows = await selectFormerLearners(db, classId)
    .innerJoin('users', 'users.id', 'former.user_id')
    .leftJoin('classes', 'classes.id', 'moved_to')
    .leftJoin('roster_entries as entry', (join) =>
      join.onRef('entry.user_id', '=', 'former.user_id').onRef('entry.class_id', '=', 'former.class_id'),
    )
    .select([
      'users.id',
      'users.name',
      'is_name_confirmed',
      'deleted_at',
      'left_at',
      'accommodation',
      'classes.name as movedTo',
    ])
    .select(['entry.id as entry_id', 'entry.name as entry_name', 'student_number', 'email', 'is_from_platform'])
    .execute()
  return rows
    .map(({ id, name, movedTo, ...row }): Former => ({
      id,
      name,
      movedTo,
      role: 'learner',
      accommodation: row.accommodation ?? NO_ACCOMMODATION,
      isNameConfirmed: row.is_name_confirmed,
      group: null,
      joined: 0,
      left: row.left_at?.getTime() ?? null,
      deleted: row.deleted_at?.getTime() ?? null,
      entry: toRosterEntry(row),
      // A regrade still reaches their work, and only members have revisions, so nothing cached may be reused.
      gradesRevision: randomUUID(),
      runsRevision: randomUUID(),
    }))
    .sort(byName)
}

/** The value of `members.accommodation` for somebody who joins: whoever returns has their standing extension back. */
export const formerAccommodation = (classId: string, user: string) =>
  sql<string | null>`(select accommodation from former_learners where class_id = ${classId} and user_id = ${user})`
