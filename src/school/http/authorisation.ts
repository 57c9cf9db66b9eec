import { sql } from 'kysely'
import type { Role } from '../../contract/school.ts'
import type { Db } from '../database/tables.ts'
import { requireUuid, notFound, HttpError, MovedError, type Access, type Caller } from './route.ts'

export const ARCHIVED =
  'This class is archived, so nothing in it can change. An instructor can bring it back, under Settings.'

/** `revision`: that of the class's lessons. Every request needs it, so it shares a query with the role. */
interface Membership {
  role: Role
  revision: string | null
  isArchived: boolean
}

/** [SC2] Refuses a caller who may not use a route. For a route within a class, returns their role there. */
export async function authoriseCaller(
  db: Db,
  access: Access,
  caller: Caller | null,
  params: Record<string, string>,
): Promise<({ id: string } & Membership) | null> {
  if (access === 'anyone') return null
  if (caller === null) throw new HttpError(401, 'Sign in first.')
  if (access === 'owner' && !caller.isOwner) throw new HttpError(403, 'Only the school’s owner can do this.')
  if (access === 'owner' || access === 'signed-in') return null
  const id = requireUuid(params['class'], 'class')
  const found = await membershipIn(db, id, caller)
  // Outsiders do not learn whether a class exists.
  if (found === undefined) throw (await findMove(db, id, caller)) ?? notFound('class')
  const { role } = found
  if (access !== 'member' && role !== 'instructor' && (access !== 'staff' || role !== 'assistant'))
    throw new HttpError(403, 'Only an instructor can do this.')
  return { id, ...found }
}

/** [SC180] They may have been moved on since, so it finds the latest move into a class that they are still in. */
async function findMove(db: Db, from: string, { id: user_id }: Caller): Promise<MovedError | undefined> {
  const moves = db.selectFrom('former_learners').where('former_learners.user_id', '=', user_id)
  const target = await moves
    .innerJoin('classes', 'classes.id', 'moved_to')
    .innerJoin('members', (join) => join.onRef('members.class_id', '=', 'moved_to').on('members.user_id', '=', user_id))
    .select(['classes.id', 'classes.name'])
    .where((is) => is.exists(moves.select('moved_to').where('class_id', '=', from).where('moved_to', 'is not', null)))
    .orderBy(sql`former_learners.class_id = ${from}`, 'desc')
    .orderBy('left_at', 'desc')
    .executeTakeFirst()
  return target && new MovedError(target)
}

async function membershipIn(db: Db, id: string, caller: Caller): Promise<Membership | undefined> {
  const inClass = db
    .selectFrom('classes')
    .select(['lessons_revision as revision', 'is_archived as isArchived'])
    .where('id', '=', id)
  if (!caller.isOwner)
    return inClass
      .innerJoin('members', 'class_id', 'id')
      .select('role')
      .where('user_id', '=', caller.id)
      .executeTakeFirst()
  const found = await inClass.executeTakeFirst()
  return found && { ...found, role: 'instructor' }
}
