import * as z from 'zod/mini'
import type { Effect } from '../../contract/school-actions.ts'
import { action } from '../actions/action.ts'
import { settleAttempts } from '../attempts/timed-attempt.ts'
import { selectFormerLearners } from '../classes/former-learners.ts'
import { enrol } from '../classes/invitations.ts'
import { loadClassSettings } from '../classes/settings.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { DEFENCES } from '../defences/end.ts'
import { EXAMS } from '../exams/end-sitting.ts'
import { factsChanged, learnersChanged, workArrived } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { leaveGroups } from '../groups/leave.ts'
import { authoriseCaller } from '../http/authorisation.ts'
import { reasonField } from '../http/fields.ts'
import { HttpError, notFound, requireUuid, type Call } from '../http/route.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import { queueScores } from '../lti/score-queue.ts'
import { describeMove, readLearnerState } from './move-effect.ts'
import { moveMarks } from './move-marks.ts'
import { moveMembership } from './move-membership.ts'
import { moveRecords, type Move } from './move-records.ts'
import { refuseWhileSitting } from './running-sittings.ts'

const moveSchema = z.object({ to: z.string(), reason: reasonField })

async function refuseUnlessMovable(db: Db, { user, from, to }: Move, target: string): Promise<void> {
  const roles = await db.selectFrom('members').select(['class_id', 'role']).where('user_id', '=', user).execute()
  const roleIn = (classId: string) => roles.find(({ class_id }) => class_id === classId)?.role
  const former = selectFormerLearners(db, from).select('user_id').where('user_id', '=', user)
  if (roleIn(from) !== 'learner' && !(await former.executeTakeFirst())) throw notFound('learner')
  if ((roleIn(to) ?? 'learner') !== 'learner')
    throw new HttpError(409, `This person is on the staff of “${target}”, so cannot have grades there.`)
  await refuseWhileSitting(db, user, [from, to])
}

/** `db` is a transaction. */
async function moveLearner(
  { school, inClass: { id: from }, caller, body: { to, reason } }: Call<'instructor', z.infer<typeof moveSchema>>,
  db: Db,
  user: string,
): Promise<Pick<Effect, 'notes'>> {
  // Nothing can be handed in, and no sitting can begin, from here on.
  await lockAccount(db, user)
  const [other, now] = [await schoolOfClass(school, to, db), school.now()]
  const [source, target] = [(await loadClassSettings(db, from)).name, (await loadClassSettings(db, to)).name]
  const move = { user, from, to, lessons: [...other.syllabus.keys()], author: caller.id, at: new Date(now) }
  await refuseUnlessMovable(db, move, target)
  // A former learner returns for a moment, so that their grades are worked out as anybody's are.
  await enrol(db, from, user, 'learner', now)
  const group = await leaveGroups(school, db, from, user)

  const here = await readLearnerState(school, db, from, user)
  await moveRecords(db, move)
  const notes = await moveMembership(db, move, target)
  if (group !== null) notes.unshift(`They leave the group “${group}”, and both they and the group keep its hand-ins.`)
  await moveMarks(db, move, here, await readLearnerState(other, db, to, user))
  const there = await readLearnerState(other, db, to, user)

  const { total, outOf } = there.total
  const totals = `Their total went from ${here.total.total} of ${here.total.outOf} to ${total} of ${outOf}.`
  const event = { user_id: user, kind: 'member', author_id: caller.id, reason } as const
  await recordEvents(db, now, [
    { ...event, class_id: from, text: `Moved to “${target}”, with their work and history. ${totals}` },
    { ...event, class_id: to, text: `Moved here from “${source}”, with their work and history. ${totals}` },
  ])
  await factsChanged(db, { classId: to, user })
  await queueScores(other, db, { classId: to, user })
  await workArrived(other, db, to, user)
  await learnersChanged(school, db, from)
  await learnersChanged(other, db, to)
  return { notes: [...describeMove(here, there, target, now), ...notes] }
}

/** [SC121, SC122] Moves a present or former learner to another class that the caller teaches. */
export const MOVE_ROUTE = action({
  method: 'PUT',
  path: '/api/classes/:class/members/:user/class',
  access: 'instructor',
  what: 'move of a learner',
  body: moveSchema,
  async prepare({ school, inClass, caller, params, body }) {
    const user = requireUuid(params['user'], 'learner')
    const target = (await authoriseCaller(school.db, 'instructor', caller, { class: body.to }))!
    if (target.id === inClass.id) throw new HttpError(422, 'Choose another class.')
    if (target.isArchived) throw new HttpError(409, 'That class is archived, so nobody can join it.')
    await settleAttempts(EXAMS, school, { user_id: user })
    await settleAttempts(DEFENCES, school, { user_id: user })
    return target.id
  },
  act: (call, db) => moveLearner(call, db, call.params['user']!),
})
