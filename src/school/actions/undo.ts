import { sql } from 'kysely'
import * as z from 'zod/mini'
import type { Effect } from '../../contract/school-actions.ts'
import { isDefenceId } from '../../contract/school-defences.ts'
import { hasSurplusTime } from '../attempts/extra-time.ts'
import type { Db } from '../database/tables.ts'
import { refreshDraws } from '../defences/refresh-draws.ts'
import { recordEvents } from '../grades/events.ts'
import { ARCHIVED, authoriseCaller } from '../http/authorisation.ts'
import { reasonField } from '../http/fields.ts'
import { HttpError, notFound, requireUuid, route, type Call } from '../http/route.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import { refuseIfActiveSince } from './arrivals.ts'
import { refuseIfAttemptsUsed } from './attempts.ts'
import { describeChain, hasRightToUndo, isFromBeforeUpgrade, loadChains, type ActionRow } from './chain.ts'
import { followUndo } from './follow-undo.ts'
import { refuseForbiddenResult } from './guards.ts'
import { perform, type Outcome } from './perform.ts'
import { replayBackwards, type RowChange } from './replay.ts'
import { findConcerned } from './scope.ts'

type UndoCall = Call<'staff', { reason: string }>

const classesOf = ({ class_id, other_class_id }: ActionRow): string[] =>
  other_class_id === null ? [class_id] : [class_id, other_class_id]

/** Returns the action whose changes this request takes back, if the caller may do that now. */
async function findUndoable(call: UndoCall): Promise<ActionRow> {
  const { school, inClass, caller, params } = call
  const [chain] = await loadChains(school.db, inClass.id, [requireUuid(params['action'], 'action')])
  if (chain === undefined) throw notFound('action')
  const { isUndone, last } = chain
  if (!hasRightToUndo(call, last)) throw new HttpError(403, 'An assistant can undo only their own actions.')
  if (isUndone) throw new HttpError(409, 'This action has already been undone. Reload the page.')
  if (isFromBeforeUpgrade(last))
    throw new HttpError(409, 'This action predates an upgrade of the school, so it can only be reversed manually.')
  const changes = school.db.selectFrom('action_rows').select('id').where('action_id', '=', last.id)
  if (!(await changes.limit(1).executeTakeFirst()))
    throw new HttpError(409, 'The account in this action has been deleted, so there is nothing left to undo.')
  for (const id of classesOf(last).filter((one) => one !== inClass.id)) {
    const other = await authoriseCaller(school.db, 'instructor', caller, { class: id }).catch((error: unknown) => {
      throw error instanceof HttpError
        ? new HttpError(403, 'Only an instructor of both classes can undo a move.')
        : error
    })
    if (other!.isArchived) throw new HttpError(409, 'The other class is archived, so nothing in it can change.')
  }
  const archiving = changes.where(sql<boolean>`after ->> 'is_archived' = 'true'`)
  if (inClass.isArchived && !(await archiving.executeTakeFirst())) throw new HttpError(409, ARCHIVED)
  return last
}

const CHANGED =
  'This action cannot be undone, because the same data has changed since: a learner may have joined, or begun a sitting. Reverse it manually instead.'

/** [SC147] Names the latest action that has changed the same thing since, and whose change still stands. */
async function describeObstacle(db: Db, last: ActionRow, { id }: RowChange): Promise<string> {
  const { rows } = await sql<ActionRow>`
    select later.* from action_rows own
      join action_rows theirs on theirs.table_name = own.table_name and theirs.id > own.id
        and (theirs.user_id, theirs.lesson) is not distinct from (own.user_id, own.lesson)
      join actions later on later.id = theirs.action_id
      join actions original on original.id = later.original_id
    where own.id = ${id} and later.original_id <> ${last.original_id}
      and array[later.class_id, later.other_class_id] && ${classesOf(last)}::uuid[]
      and later.step = (select max(step) from actions where original_id = later.original_id)
      and (later.step % 2 = 0 or original.number < ${last.number})
    order by later.number desc limit 1`.execute(db)
  if (rows[0] === undefined) return CHANGED
  const name = `${rows[0].step % 2 === 1 ? 'the undoing of ' : ''}${await describeChain(db, rows[0])}`
  return `This action cannot be undone, because ${name} later changed the same data. Undo that first.`
}

/** The entry is about the same learner and lesson as those of the original action, if they all agree. */
async function recordUndo({ school, caller, body }: UndoCall, db: Db, last: ActionRow): Promise<void> {
  const { rows } = await sql<{ user_id: string | null; lesson: string | null }>`
    select user_id, lesson from class_events where action_id = ${last.original_id}
    union select user_id, lesson from action_rows
    where action_id = ${last.original_id} and table_name in ('decisions', 'policies')`.execute(db)
  const common = (column: 'user_id' | 'lesson') =>
    rows.every((row) => row[column] === rows[0]![column]) ? (rows[0]?.[column] ?? null) : null
  const event = {
    ...({ kind: 'undo', user_id: common('user_id'), lesson: common('lesson') } as const),
    text: `${last.step % 2 === 0 ? 'Undid' : 'Brought back'} ${await describeChain(db, last)}.`,
    ...{ author_id: caller.id, reason: body.reason },
  }
  await recordEvents(
    db,
    school.now(),
    classesOf(last).map((class_id) => ({ ...event, class_id })),
  )
}

/** PostgreSQL's class of errors for a broken constraint. */
const BROKEN_CONSTRAINT = '23'

async function undo(call: UndoCall, db: Db, last: ActionRow, id: string): Promise<void> {
  const classIds = classesOf(last)
  await refuseIfActiveSince(db, last.id, classIds)
  const obstacle = await replayBackwards(db, last.id, id).catch((error: unknown) => {
    throw (error as { code?: string }).code?.startsWith(BROKEN_CONSTRAINT) ? new HttpError(409, CHANGED) : error
  })
  if (obstacle) throw new HttpError(409, await describeObstacle(db, last, obstacle))
  await followUndo(call.school, db, last.id, classIds)
  await refuseForbiddenResult(call, db, last, id)
  await recordUndo(call, db, last)
}

const KEEPS_TIME = 'A sitting that is running keeps the extra time that it has been given.'

async function concludeUndo({ school }: UndoCall, db: Db, last: ActionRow, outcome: Outcome) {
  await refuseIfAttemptsUsed(db, last.class_id, last.at, outcome)
  return { notes: (await hasSurplusTime(db, last.class_id, school.now())) ? [KEEPS_TIME] : [] }
}

/** Undoing a class's worth of changes is quicker with the facts that the cache has of the whole class. */
const FEW = 50

/** [SC145] Undoes an action, or previews that. An undo is an action too. */
export const UNDO_ROUTE = route({
  method: 'POST',
  path: '/api/classes/:class/actions/:action/undo',
  access: 'staff',
  isAction: true,
  worksWhenArchived: true,
  body: z._default(z.object({ reason: reasonField, isPreview: z._default(z.boolean(), false) }), {
    reason: '',
    isPreview: false,
  }),
  async handle(call): Promise<Effect> {
    const { school, body } = call
    const last = await findUndoable(call)
    const concerned = await findConcerned(school.db, last.id)
    const scope = { classIds: classesOf(last), users: concerned && concerned.length <= FEW ? concerned : undefined }
    const effect = await perform<UndoCall>(
      call,
      {
        what: last.what,
        act: (own, db, id) => undo(own, db, last, id),
        conclude: (own, db, outcome) => concludeUndo(own, db, last, outcome),
      },
      { scope, isPreview: body.isPreview, follows: last },
    )
    for (const classId of effect.action === null ? [] : scope.classIds) {
      const own = await schoolOfClass(school, classId)
      for (const lesson of own.syllabus.keys()) if (isDefenceId(lesson)) await refreshDraws(own, classId, lesson)
    }
    return effect
  },
})
