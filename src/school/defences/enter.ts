import type { Readiness } from '../../contract/school-defences.ts'
import { grantExtraTime } from '../attempts/extra-time.ts'
import { settleAttempts } from '../attempts/timed-attempt.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError, type Call } from '../http/route.ts'
import { MINUTE } from '../limits.ts'
import { loadCandidacy, readinessOf, type Candidacy } from './candidates.ts'
import { requireCode } from './code.ts'
import { DEFENCES } from './end.ts'
import { refreshDraws } from './refresh-draws.ts'
import { findReopening, isRunning, updateSitting } from './sittings.ts'

const TELL = 'Tell your supervisor.'
const REFUSALS: Record<Exclude<Readiness, 'ready'>, string> = {
  drawing: 'The school is still preparing your challenges. Try again in a minute.',
  grading: 'Your work is waiting for its grade. Try again in a few minutes.',
  missing: `You have not handed in this lesson. ${TELL}`,
  failing: `The work that you handed in fails a check, so it cannot be defended. ${TELL}`,
  'too-short': `Your code is too short for a defence. ${TELL}`,
  broken: `The school could not prepare your challenges. ${TELL}`,
  excused: 'You do not have to sit this defence.',
  used: 'You have sat this defence already. Ask your instructor if you need another attempt.',
}

/** [DF23, DF25] With the supervisor's code, begins the caller's sitting, moves it to this device, or continues it. */
export async function enterDefence(call: Call<'member', { code: string }>, defence: SyllabusEntry): Promise<void> {
  const { school, inClass, caller } = call
  if (inClass.role !== 'learner') throw new HttpError(409, 'Only the learners of a class can sit its defences.')
  await requireCode(call, defence.id, call.body.code)
  await settleAttempts(DEFENCES, school, { user_id: caller.id })
  await refreshDraws(school, inClass.id, defence.id, caller.id)
  await school.db.transaction().execute(async (db) => {
    await lockAccount(db, caller.id)
    const own = await loadCandidacy({ ...school, db }, inClass.id, defence.id, caller.id)
    const [last] = own.begun
    const reopening = last && findReopening(last, school.now())
    if (last && isRunning(last))
      await updateSitting(db, last)
        .where('session_hash', '!=', caller.session)
        .set({ session_hash: caller.session, moves: last.moves + 1 })
        .execute()
    else if (last && reopening) await continueSitting(call, db, own, reopening.minutes)
    else await beginSitting(call, db, own, defence.defenceMinutes!)
  })
}

async function beginSitting({ school, caller }: Call<'member'>, db: Db, own: Candidacy, minutes: number) {
  const [now, readiness] = [school.now(), readinessOf(own)]
  if (now < (own.defence.standing.opens ?? 0))
    throw new HttpError(409, `This defence is scheduled for a later time. ${TELL}`)
  if (readiness !== 'ready') throw new HttpError(409, REFUSALS[readiness])
  const clock = { begun_at: new Date(now), ends_at: new Date(now + minutes * MINUTE) }
  const begun = updateSitting(db, own.next!).set({ ...clock, session_hash: caller.session })
  // The draw has just been replaced.
  if (!(await begun.returning('id').executeTakeFirst())) throw new HttpError(409, REFUSALS.drawing)
  await grantExtraTime({ ...school, db }, { id: own.next!.id })
}

async function continueSitting({ school, inClass, caller }: Call<'member'>, db: Db, own: Candidacy, minutes: number) {
  const [now, sitting, { lesson, extraMinutes }] = [school.now(), own.begun[0]!, own.defence.standing]
  await updateSitting(db, sitting)
    .set({
      ...{ ended_at: null, submission_id: null, marks: null, replay: null, reopened_at: null },
      ends_at: new Date(now + minutes * MINUTE),
      // The stated time is all that there is. Only extra time that is given from now on adds to it.
      granted_minutes: extraMinutes,
      session_hash: caller.session,
    })
    .execute()
  const who = { class_id: inClass.id, user_id: caller.id, author_id: caller.id }
  await recordEvents(db, now, [{ ...who, lesson, kind: 'exam', text: 'Continued the defence.' }])
}
