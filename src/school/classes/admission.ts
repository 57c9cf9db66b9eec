import type { RosterEntry } from '../../contract/school-teach.ts'
import { nameKey } from '../../grading/roster/match-names.ts'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import { idKey } from './read-roster.ts'
import { lockClass, selectImportedEntries } from './roster.ts'
import { loadClassSettings } from './settings.ts'

const IDS = ['studentNumber', 'email'] as const

/** Somebody who wants to join a class. `vouched`: what single sign-on has said of them; '' for what it has not. */
export interface Joiner {
  id: string
  name: string
  vouched?: Pick<RosterEntry, (typeof IDS)[number]>
}

/** `entryId`: the place that a personal link gives. */
interface Entrance {
  classId: string
  entryId: string | null
}

const ASK = 'If that is you, ask your instructor for a recovery code, which restores your grades.'

const listGivenIds = ({ vouched }: Joiner) =>
  IDS.flatMap((kind) => (vouched && idKey(vouched[kind]) !== '' ? [{ kind, value: vouched[kind] }] : []))

const findVouchedEntry = <T extends RosterEntry>(entries: readonly T[], joiner: Joiner): T | undefined =>
  listGivenIds(joiner).flatMap(({ kind, value }) => entries.filter((one) => idKey(one[kind]) === idKey(value)))[0]

function explainRosterOnly(joiner: Joiner): string {
  const given = listGivenIds(joiner).map(({ value }) => value)
  const why =
    given.length > 0
      ? `, which does not list ${given.join(' or ')}`
      : ', and your sign-in gave neither a student number nor a verified email address (the school’s owner can add the college’s email domains)'
  return `This class is only for those on its roster${joiner.vouched ? why : ''}. Ask your instructor for your personal link.`
}

/** [SC17] A new account must not bring new attempts. */
async function refuseDeletedNamesake(db: Db, classId: string, { name }: Joiner): Promise<void> {
  const deleted = await db
    .selectFrom('members')
    .innerJoin('users', 'users.id', 'user_id')
    .select('name')
    .where('class_id', '=', classId)
    .where('deleted_at', 'is not', null)
    .execute()
  if (deleted.some((one) => nameKey(one.name) === nameKey(name)))
    throw new HttpError(409, `This class has the grades of a deleted account with this name. ${ASK}`)
}

/**
 * [SC176] [SC177] Returns the id of the free place that somebody gets, or null if they need none. It throws if they may not
 * join. Nothing that they type counts, because their classmates know their name and their number.
 */
export async function resolveRosterEntry(
  db: Db,
  { classId, entryId }: Entrance,
  joiner: Joiner,
): Promise<string | null> {
  const member = db.selectFrom('members').select('role').where('class_id', '=', classId)
  const role = (await member.where('user_id', '=', joiner.id).executeTakeFirst())?.role
  if (role !== undefined && role !== 'learner') return null
  const entries = await selectImportedEntries(db, classId).select('user_id').execute()
  const own = entries.find(({ user_id }) => user_id === joiner.id)
  if (own && entryId !== null && own.id !== entryId)
    throw new HttpError(409, 'This link is for somebody else, and you are already on the class’s roster.')
  if (own) return null
  const offered = entryId === null ? findVouchedEntry(entries, joiner) : entries.find(({ id }) => id === entryId)
  if (offered?.user_id === null) return offered.id
  if (role === 'learner' && entryId === null) return null
  if (offered) throw new HttpError(409, `Somebody has already joined as this person on the roster. ${ASK}`)
  if (entries.length > 0 && (await loadClassSettings(db, classId)).isRosterOnly)
    throw new HttpError(422, explainRosterOnly(joiner))
  await refuseDeletedNamesake(db, classId, joiner)
  return null
}

/** Gives a learner their place on the roster, or refuses them. `db` is the transaction that enrols them. */
export async function claimRosterEntry(db: Db, entrance: Entrance, joiner: Joiner): Promise<void> {
  await lockClass(db, entrance.classId)
  const place = await resolveRosterEntry(db, entrance, joiner)
  if (place === null) return
  await db.updateTable('roster_entries').set({ user_id: joiner.id }).where('id', '=', place).execute()
  await db.deleteFrom('invitations').where('entry_id', '=', place).execute()
}
