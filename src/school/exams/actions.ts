import { isDeepStrictEqual } from 'node:util'
import type { TimedCommand } from '../../contract/commands.ts'
import type { SittingUpdate } from '../../contract/school-exams.ts'
import { MINUTE, type Plan } from '../../course/sitting/plan.ts'
import { changesCode, explainForbiddenCommand } from '../../course/sitting/rules.ts'
import type { Ns } from '../../lib/time.ts'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import { advanceExamClock, TOLERANCE } from './clock.ts'
import type { Sitting } from './tables.ts'

/** docs/teaching/SCHOOL.md and SCHOOL-EXAMS.md state each figure. */
const SITTING_LIMITS = { actions: 20_000, bytes: 16 * 1024 * 1024, rollbacks: 3 }
/** An action that arrives so long after its moment is flagged. */
const LATE: Ns = 2 * MINUTE
/** A statement can have only so many parameters. */
const ROWS_AT_ONCE = 1000

const counting = (db: Db, { id }: Sitting) =>
  db.selectFrom('sitting_actions').where('sitting_id', '=', id).where('is_rolled_back', '=', false)

/** The actions that count, after the first `from`. */
export async function loadSittingActions(db: Db, sitting: Sitting, from = 0): Promise<TimedCommand[]> {
  const rows = await counting(db, sitting).select('action').where('number', '>=', from).orderBy('number').execute()
  return rows.map(({ action }) => action)
}

/**
 * [SC33] Takes news of a running sitting, and returns the sitting as it is then. If it throws an HttpError, it has written
 * nothing.
 */
export async function recordSittingUpdate(
  db: Db,
  sitting: Sitting,
  plan: Plan,
  news: SittingUpdate,
  wall: number,
): Promise<Sitting> {
  const { id, user_id } = sitting
  const { kept, added } = await compared(db, sitting, news)
  const reached = Math.min(Math.max(sitting.reached, news.now), sitting.time_limit)
  const [last] = kept > 0 && added.length > 0 ? await loadSittingActions(db, sitting, kept - 1) : []
  checkActions(added, Math.max(last?.t ?? 0, sitting.reached - TOLERANCE), reached + TOLERANCE, plan)
  const rows = added.map((action, i) => ({
    sitting_id: id,
    user_id,
    number: kept + i,
    action: JSON.stringify(action),
    is_code: changesCode(action.command),
    received_at: new Date(wall),
  }))
  const bytes = rows.reduce((sum, { action }) => sum + Buffer.byteLength(action), sitting.bytes)
  if (kept + added.length > SITTING_LIMITS.actions || bytes > SITTING_LIMITS.bytes)
    throw refusal(
      `a sitting can have up to ${SITTING_LIMITS.actions} actions and ${SITTING_LIMITS.bytes / 2 ** 20} MiB`,
    )
  const isRollback = kept < sitting.received
  if (isRollback) await rollBack(db, sitting, kept)
  while (rows.length > 0) await db.insertInto('sitting_actions').values(rows.splice(0, ROWS_AT_ONCE)).execute()
  const clock = advanceExamClock(sitting, reached, news.goal, wall)
  // Skipping ahead moves the clock, but makes no action late.
  const expected = Math.min(clock.clock, advanceExamClock(sitting, 0, Math.max(reached, news.goal), wall).clock)
  const delays = added.map(({ t }) => expected - t).filter((delay) => delay > LATE)
  return db
    .updateTable('sittings')
    .where('id', '=', id)
    .set({
      ...clock,
      reached,
      bytes,
      received: kept + added.length,
      paused: Math.max(sitting.paused, news.paused),
      rollbacks: sitting.rollbacks + Number(isRollback),
      late_actions: sitting.late_actions + delays.length,
      longest_delay: Math.max(sitting.longest_delay, delays[0] ?? 0),
      ...(news.now >= sitting.reached && { report: JSON.stringify(news.report) }),
    })
    .returningAll()
    .executeTakeFirstOrThrow()
}

const refusal = (why: string): HttpError => new HttpError(422, `The school rejected your latest actions: ${why}.`)

/** How many of the stored actions the page still has, and which ones are new. */
async function compared(db: Db, sitting: Sitting, { from, commands, now }: SittingUpdate) {
  if (from > sitting.received) throw refusal('some earlier actions are missing')
  const stored = from < sitting.received ? await loadSittingActions(db, sitting, from) : []
  const differs = stored.findIndex((action, i) => !isDeepStrictEqual(action, commands[i]))
  const same = differs < 0 ? stored.length : differs
  // A request that was overtaken by a later one lacks the last actions, but takes nothing back.
  const isOvertaken = same === commands.length && now <= sitting.reached
  return { kept: isOvertaken ? sitting.received : from + same, added: commands.slice(same) }
}

function checkActions(actions: readonly TimedCommand[], earliest: Ns, latest: Ns, plan: Plan): void {
  for (const [i, { t, command }] of actions.entries()) {
    if (t < (actions[i - 1]?.t ?? earliest)) throw refusal('an action’s timestamp is out of order')
    if (t > latest) throw refusal('an action’s timestamp is in the future')
    const why = explainForbiddenCommand(command, plan)
    if (why !== '') throw new HttpError(422, `The school rejected your latest actions. ${why}`)
  }
}

/** The page takes back the last change of code, and what followed it, if that stops the whole lab. */
async function rollBack(db: Db, sitting: Sitting, kept: number): Promise<void> {
  const changes = counting(db, sitting).select('number').where('is_code', '=', true)
  const last = await changes.orderBy('number', 'desc').limit(1).executeTakeFirst()
  if (last?.number !== kept) throw refusal('they differ from the actions already received')
  if (sitting.rollbacks >= SITTING_LIMITS.rollbacks)
    throw refusal(`only ${SITTING_LIMITS.rollbacks} changes can be rolled back`)
  const undone = db.updateTable('sitting_actions').where('sitting_id', '=', sitting.id).where('number', '>=', kept)
  await undone.set({ is_rolled_back: true }).execute()
}
