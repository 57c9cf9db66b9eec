import * as z from 'zod/mini'
import { REOPENED_HOURS } from '../../contract/school-exams.ts'
import { minutesText } from '../../course/sitting/action-text.ts'
import { MINUTE } from '../../course/sitting/plan.ts'
import { plural } from '../../lib/plural.ts'
import type { Ns } from '../../lib/time.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { recordEvents } from '../grades/events.ts'
import { textField } from '../http/fields.ts'
import { HttpError, type Call } from '../http/route.ts'
import type { School } from '../school.ts'
import { loadSittingActions } from './actions.ts'
import { newClock } from './clock.ts'
import { loadSittingExam } from './editions.ts'
import { grantExtraTime } from './extra-time.ts'
import type { Reopening, Sitting } from './tables.ts'

const MINUTES = 'Give a whole number of minutes, from 1 to 600.'
export const reopeningSchema = z.object({
  minutes: z.int(MINUTES).check(z.minimum(1, MINUTES), z.maximum(600, MINUTES)),
  reason: textField('reason', 500).check(z.regex(/\S/, 'Say why you reopen the sitting.')),
})

export const listReopenings = (db: Db, { id }: Pick<Sitting, 'id'>): Promise<Reopening[]> =>
  db.selectFrom('reopenings').selectAll().where('sitting_id', '=', id).orderBy('number').execute()

/** The latest of a sitting's reopenings, if it still waits for the candidate. */
export function findPendingReopening(
  reopenings: readonly Pick<Reopening, 'at' | 'minutes' | 'continued_at'>[],
  now: number,
): { minutes: number; until: number } | null {
  const last = reopenings.at(-1)
  if (last === undefined || last.continued_at !== null) return null
  const until = last.at.getTime() + REOPENED_HOURS * 3_600_000
  return now < until ? { minutes: last.minutes, until } : null
}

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

const refusal = (why: string): HttpError => new HttpError(409, why)

/** For a sitting of an exam or of a defence. */
export function refuseUnlessReopenable(sitting: Pick<Sitting, 'ended_at' | 'submission_id'>, isNewest: boolean): void {
  if (sitting.ended_at === null) throw refusal('This sitting is still running. Give the candidate extra time instead.')
  if (sitting.submission_id === null) throw refusal('This sitting is waiting to be submitted. Try again in a minute.')
  if (!isNewest) throw refusal('The candidate has begun a later sitting. Only that can be reopened.')
}

/** [SC39] Lets the candidate continue a sitting that the transaction `db` has locked. Until they do, it stays as it is. */
export async function reopen(
  { school, caller, body }: Call<'instructor', { minutes: number; reason: string }>,
  db: Db,
  sitting: Sitting,
): Promise<void> {
  const { id, class_id, user_id, lesson, attempt, ending, ended_at, submission_id } = sitting
  refuseUnlessReopenable(sitting, await isLatest(db, sitting))
  if ((await loadSittingExam({ ...school, db }, sitting)) === undefined)
    throw refusal(
      'The school no longer has the edition of this sitting. Start it once with the earlier course, or allow another attempt.',
    )
  const [now, reached, number] = [
    school.now(),
    await stoppedAt(db, sitting),
    (await listReopenings(db, sitting)).length,
  ]
  const { minutes, reason } = body
  const before = { ending: ending!, ended_at: ended_at!, reached, submission_id: submission_id! }
  await db
    .insertInto('reopenings')
    .values({ sitting_id: id, number, user_id, at: new Date(now), minutes, ...before })
    .execute()
  const text = `Reopened attempt ${attempt} at ${minutesText(reached)} on its clock, with ${plural(minutes, 'minute')} to go.`
  await recordEvents(db, now, [{ class_id, user_id, lesson, kind: 'exam', text, author_id: caller.id, reason }])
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
