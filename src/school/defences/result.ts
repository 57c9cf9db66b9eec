import { scoreOf } from '../../contract/defence.ts'
import type { MarkedDefence, Unmarked } from '../../contract/school-defences.ts'
import type { Db } from '../database/tables.ts'
import { isHeld } from '../grades/release.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { HttpError, notFound, type Call } from '../http/route.ts'
import { canStillSit, listCandidacies } from './candidates.ts'
import { listPartnerSittings, updateSitting } from './sittings.ts'
import type { SittingRow } from './tables.ts'

/**
 * [DF27] A sitting's marks, with the challenges that have an answer. The others stay secret, in case it is reopened.
 * `db` is a transaction.
 */
export async function loadResult(
  { school, inClass }: Call<'member'>,
  db: Db,
  sitting: SittingRow,
): Promise<MarkedDefence | Unmarked> {
  const { user_id, lesson, challenges, answers, marks, submission_id } = sitting
  if (!school.syllabus.has(lesson)) throw notFound('defence')
  if (sitting.ended_at === null) throw new HttpError(409, 'This defence is still running.')
  const isStaff = inClass.role !== 'learner'
  const { standing } = await loadExplainedStanding({ ...school, db }, inClass.id, user_id, lesson)
  if (!isStaff && isHeld(standing, school.now())) return { waitsFor: 'release' }
  if (marks === null) {
    const found = await db.selectFrom('submissions').select('grade').where('id', '=', submission_id).executeTakeFirst()
    return found?.grade?.isUngraded ? { problem: found.grade.problem } : { waitsFor: 'marks' }
  }
  const partners = isStaff ? [] : await listPartnerSittings(db, sitting)
  const secret = partners.flatMap(({ challenge_ids, answered }) => challenge_ids?.slice(answered) ?? [])
  // [DF30] A classmate may have an extension, or may have begun just before the deadline.
  const isStillOn =
    !isStaff &&
    standing.release === 'deadline' &&
    (await listCandidacies({ ...school, db }, inClass.id, lesson)).some((one) => canStillSit(one, school.now()))
  const { name } = await db.selectFrom('users').select('name').where('id', '=', user_id).executeTakeFirstOrThrow()
  return {
    candidate: name,
    title: standing.title,
    size: challenges!.length,
    score: scoreOf(marks),
    answers: answers.map((answer, i) => {
      const challenge = challenges![i]!
      if (!isStillOn && !secret.includes(challenge.id)) return { challenge, answer, mark: marks[i]! }
      // The reason may say what the bug was.
      return { challenge: null, answer, mark: { points: marks[i]!.points, reason: '' } }
    }),
    replay: isStaff ? sitting.replay : null,
  }
}

/** [DF27] Queues the marking of a sitting that the transaction `db` has locked, ahead of all draws. */
export async function requestReplay({ school }: Call<'staff'>, db: Db, sitting: SittingRow): Promise<void> {
  if (sitting.marks === null) throw new HttpError(409, 'This defence has no marks to replay.')
  const replay = JSON.stringify({ at: school.now(), marks: null, problem: '' })
  await updateSitting(db, sitting).set({ replay }).execute()
  const options = { priority: 1, group: { id: sitting.id } }
  await school.queue.send(db, 'defence', { sitting: sitting.id, task: 'replay' }, options)
}
