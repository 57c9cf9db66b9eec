import { sql } from 'kysely'
import { NO_ACCOMMODATION, type Member, type Person } from '../../contract/school-teach.ts'
import type { Role } from '../../contract/school.ts'
import type { Db } from '../database/tables.ts'
import { fetchRowsAsJson } from '../database/rows-as-json.ts'

/** A member of a class. The revisions are those of the table `members`. */
export interface Learner extends Member {
  gradesRevision: string
  runsRevision: string
}

const { compare } = new Intl.Collator('en', { numeric: true })
export const byName = (a: Person, b: Person): number => compare(a.name, b.name) || compare(a.id, b.id)

export const toPerson = ({ id, name }: Person): Person => ({ id, name })

type EntryRow = Record<'entry_id' | 'entry_name' | 'student_number' | 'email', string | null> & {
  is_from_platform: boolean | null
}

export function toRosterEntry({ entry_id: id, ...row }: EntryRow): Member['entry'] {
  if (id === null) return null
  const entry = { id, name: row.entry_name!, studentNumber: row.student_number!, email: row.email! }
  return row.is_from_platform ? { ...entry, isFromPlatform: true } : entry
}

/** In the order of their names. With `users`, only those. */
export async function listClassMembers(db: Db, classId: string, users?: readonly string[]): Promise<Learner[]> {
  const members = db
    .selectFrom('members')
    .innerJoin('users', 'users.id', 'members.user_id')
    .leftJoin('roster_entries as entry', (join) =>
      join.onRef('entry.user_id', '=', 'members.user_id').onRef('entry.class_id', '=', 'members.class_id'),
    )
    .select([
      'users.id',
      'users.name',
      'is_name_confirmed',
      'deleted_at',
      'role',
      'joined_at',
      'accommodation',
      'group_name',
      'grades_revision',
      'runs_revision',
    ])
    .select(['entry.id as entry_id', 'entry.name as entry_name', 'student_number', 'email', 'is_from_platform'])
    .where('members.class_id', '=', classId)
    .$if(users !== undefined, (all) => all.where(sql<boolean>`members.user_id = any(${users}::uuid[])`))
  return (await fetchRowsAsJson(db, members))
    .map(({ id, name, role, ...row }) => ({
      id,
      name,
      role,
      accommodation: row.accommodation ?? NO_ACCOMMODATION,
      isNameConfirmed: row.is_name_confirmed,
      group: row.group_name,
      joined: Date.parse(row.joined_at),
      deleted: row.deleted_at === null ? null : Date.parse(row.deleted_at),
      entry: toRosterEntry(row),
      gradesRevision: row.grades_revision,
      runsRevision: row.runs_revision,
    }))
    .sort(byName)
}

export const listClassLearners = async (db: Db, classId: string, users?: readonly string[]): Promise<Learner[]> =>
  (await listClassMembers(db, classId, users)).filter(({ role }) => role === 'learner')

/** Their submissions and grades stay. Returns the role that they had, if any. `db` is a transaction. */
export async function unenrol(
  db: Db,
  classId: string,
  user: string,
  now: number,
  movedTo: string | null = null,
): Promise<Role | undefined> {
  await sql`insert into former_learners (class_id, user_id, left_at, accommodation, moved_to)
    select class_id, user_id, ${new Date(now)}::timestamptz, accommodation, ${movedTo}::uuid from members
    where class_id = ${classId} and user_id = ${user} and role = 'learner'
    on conflict (class_id, user_id) do update
      set left_at = excluded.left_at, accommodation = excluded.accommodation, moved_to = excluded.moved_to`.execute(db)
  const from = (table: 'members' | 'check_runs' | 'step_times') =>
    db.deleteFrom(table).where('class_id', '=', classId).where('user_id', '=', user)
  await from('check_runs').execute()
  await from('step_times').execute()
  return (await from('members').returning('role').executeTakeFirst())?.role
}

/** Makes the transactions that decide about one member take turns. */
export const lockMember = (db: Db, classId: string, user: string): Promise<unknown> =>
  db
    .selectFrom('members')
    .select('role')
    .where('class_id', '=', classId)
    .where('user_id', '=', user)
    .forUpdate()
    .execute()

/** The number tells namesakes apart. */
export const toNumberedPerson = ({ id, name, entry }: Member): Person & { studentNumber: string } => ({
  id,
  name,
  studentNumber: entry?.studentNumber ?? '',
})
