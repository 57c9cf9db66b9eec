import type { NameClaim, RosterEntry } from '../../contract/school-teach.ts'
import type { Db } from '../database/tables.ts'
import { selectFormerLearners } from './former-learners.ts'
import { byName, listClassLearners, toPerson } from './learners.ts'
import { pairByName } from './match-roster.ts'

export const selectRosterEntries = (db: Db, classId: string) =>
  db
    .selectFrom('roster_entries')
    .select(['id', 'name', 'student_number as studentNumber', 'email'])
    .where('class_id', '=', classId)

/** The roster that an instructor has imported. */
export const selectImportedEntries = (db: Db, classId: string) =>
  selectRosterEntries(db, classId).where('is_from_platform', '=', false)

export const hasImportedRoster = async (db: Db, classId: string): Promise<boolean> =>
  (await selectImportedEntries(db, classId).limit(1).executeTakeFirst()) !== undefined

export const listFreeEntries = async (db: Db, classId: string): Promise<RosterEntry[]> =>
  (await selectImportedEntries(db, classId).where('user_id', 'is', null).execute()).sort(byName)

/** [SC179] */
export async function listNameClaims(db: Db, classId: string): Promise<NameClaim[]> {
  const free = await listFreeEntries(db, classId)
  const unplaced = free.length === 0 ? [] : (await listClassLearners(db, classId)).filter(({ entry }) => entry === null)
  return pairByName(free, unplaced).map(([entry, learner]) => ({ entry, learner: toPerson(learner) }))
}

/** [SC63] [SC179] Those on a class's roster who are not in the class, even by name, and have left no work in it. */
export async function listUnjoinedEntries(db: Db, classId: string): Promise<RosterEntry[]> {
  const members = db
    .selectFrom('members')
    .select('user_id')
    .where('class_id', '=', classId)
    .union(selectFormerLearners(db, classId).select('user_id'))
  const absent = selectImportedEntries(db, classId).where((is) =>
    is('user_id', 'is', null).or('user_id', 'not in', members),
  )
  const claimed = new Set((await listNameClaims(db, classId)).map(({ entry }) => entry.id))
  return (await absent.execute()).filter(({ id }) => !claimed.has(id)).sort(byName)
}

/** Makes the transactions that change a class's roster or its rules take turns. */
export const lockClass = (db: Db, classId: string): Promise<unknown> =>
  db.selectFrom('classes').select('id').where('id', '=', classId).forNoKeyUpdate().execute()
