import { minutesText } from '../../course/sitting/action-text.ts'
import { MINUTE } from '../../course/sitting/plan.ts'
import { plural } from '../../lib/plural.ts'
import type { Ns } from '../../lib/time.ts'
import { grantExtraTime } from '../attempts/extra-time.ts'
import { findPendingReopening, refuseUnlessReopenable } from '../attempts/reopening.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'
import { loadSittingActions } from './actions.ts'
import { newClock } from './clock.ts'
import { loadSittingExam } from './editions.ts'
import type { Reopening, Sitting } from './tables.ts'

export const listReopenings = (db: Db, { id }: Pick<Sitting, 'id'>): Promise<Reopening[]> =>
  db.selectFrom('reopenings').selectAll().where('sitting_id', '=', id).orderBy('number').execute()

/** Where the candidate stopped. A sitting that has expired counts as having reached its end, but its clock has not. */
export async function stoppedAt(db: Db, sitting: Sitting): Promise<Ns> {
  if (sitting.ending !== 'expired') return sitting.reached
  const [last] = await loadSittingActions(db, sitting, sitting.received - 1)
  return Math.min(Math.max(sitting.clock, last?.t ?? 0), sitting.time_limit)
}

async function isLatest(db: Db, { class_id, user_id, lesson, attempt }: Sitting): Promise<boolean> {
  const own = db.selectFrom('sittings').where((where) => where.and({ class_id, user_id, lesson }))
  return (await own.select('id').where('attempt', '>', attempt).executeTakeFirst()) === undefined
}

/** [SC39] Lets the candidate continue a sitting that the transaction `db` has locked. Until they do, it stays as it is. */
export async function reopen(school: School, db: Db, sitting: Sitting, minutes: number): Promise<string> {
  const { id, user_id, attempt, ending, ended_at, submission_id } = sitting
  refuseUnlessReopenable(sitting, await isLatest(db, sitting))
  if ((await loadSittingExam({ ...school, db }, sitting)) === undefined)
    throw new HttpError(
      409,
      'The school no longer has this sitting’s edition. Start the school once with the earlier course, or allow another attempt.',
    )
  const [reached, number] = [await stoppedAt(db, sitting), (await listReopenings(db, sitting)).length]
  const before = { ending: ending!, ended_at: ended_at!, reached, submission_id: submission_id! }
  await db
    .insertInto('reopenings')
    .values({ sitting_id: id, number, user_id, at: new Date(school.now()), minutes, ...before })
    .execute()
  return `Reopened attempt ${attempt} at ${minutesText(reached)} on its clock, with ${plural(minutes, 'minute')} to go.`
}

/** [SC39] Starts the clock of a reopened sitting, which the transaction `db` has locked. */
export async function continueSitting(school: School, db: Db, sitting: Sitting): Promise<void> {
  if (sitting.ending === null) return
  const { id, class_id, user_id, lesson, attempt } = sitting
  // This takes turns with the beginning of another attempt.
  await lockAccount(db, user_id)
  const [now, reopenings] = [school.now(), await listReopenings(db, sitting)]
  if (findPendingReopening(reopenings, now) === null || !(await isLatest(db, sitting)))
    throw new HttpError(409, 'This sitting is not open any more. Ask your instructor to reopen it.')
  const { number, minutes, reached } = reopenings.at(-1)!
  const terms = (await loadSittingExam({ ...school, db }, sitting))!.edition.sitting!
  const time_limit = reached + minutes * MINUTE
  const clock = newClock(reached, time_limit, terms, now)
  const own = db.updateTable('sittings').where('id', '=', id)
  await own.set({ ending: null, ended_at: null, submission_id: null, reached, paused: 0, ...clock }).execute()
  // The stated time is all that there is. Only extra time that is given from now on adds to it.
  await grantExtraTime({ ...school, db }, { id })
  const extra_minutes = Math.max(sitting.extra_minutes, Math.ceil(time_limit / MINUTE) - terms.minutes)
  await own.set({ time_limit, extra_minutes, ...clock }).execute()
  const reopening = db.updateTable('reopenings').where((where) => where.and({ sitting_id: id, number }))
  await reopening.set({ continued_at: new Date(now) }).execute()
  const text = `Continued attempt ${attempt}.`
  await recordEvents(db, now, [{ class_id, user_id, lesson, kind: 'exam', text, author_id: user_id }])
}
