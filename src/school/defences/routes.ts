import * as z from 'zod/mini'
import { answerSchema, type Answer } from '../../contract/defence.ts'
import { MAX_TERMS } from '../../contract/school-defences.ts'
import type { Code } from '../../contract/school-teach.ts'
import { action } from '../actions/action.ts'
import { reopeningSteps } from '../attempts/reopening-steps.ts'
import { settleAttempts, withAttempt } from '../attempts/timed-attempt.ts'
import type { Db } from '../database/tables.ts'
import { timeField, timeZoneField } from '../http/fields.ts'
import { notFound, route, type Call } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { toCode } from '../teaching/learner-work.ts'
import { requireLearnerParam } from '../teaching/path-params.ts'
import { lockPrediction, recordAnswer } from './answer.ts'
import { loadCandidacy } from './candidates.ts'
import { replaceCode } from './code.ts'
import { loadDefendedWork } from './defended-work.ts'
import { DEFENCES } from './end.ts'
import { enterDefence } from './enter.ts'
import { loadOwnDefence } from './own-defence.ts'
import { discardDraw, refreshDraws } from './refresh-draws.ts'
import { reopenDefence } from './reopen.ts'
import { loadResult, requestReplay } from './result.ts'
import { listDefenceRolls } from './roll.ts'
import { cancelDefence, drawScheduled, requireDefenceParam, scheduleDefence } from './schedule.ts'
import type { SittingRow } from './tables.ts'

const DEFENCE = '/api/classes/:class/defences/:part/:name'
const SITTING = '/api/classes/:class/defence-sittings/:sitting'

function countField(what: keyof typeof MAX_TERMS) {
  const message = `A defence must have from 1 to ${MAX_TERMS[what]} ${what}.`
  return z.int(message).check(z.minimum(1, message), z.maximum(MAX_TERMS[what], message))
}

/** Acts on the sitting that the path names. Learners find only their own. */
const onSitting = <T>(call: Call<'member' | 'staff'>, act: (db: Db, sitting: SittingRow) => Promise<T>): Promise<T> =>
  withAttempt(DEFENCES, call, call.inClass.role === 'learner' ? call.caller.id : undefined, act)

/** Defences that the school draws, times and marks. */
export const DEFENCE_ROUTES = [
  route({ method: 'GET', path: '/api/classes/:class/defences', access: 'staff', handle: listDefenceRolls }),
  action({
    method: 'PUT',
    path: DEFENCE,
    access: 'instructor',
    what: 'scheduling of a defence',
    body: z.object({
      minutes: countField('minutes'),
      challenges: countField('challenges'),
      opens: timeField,
      due: timeField,
      timeZone: timeZoneField,
    }),
    act: scheduleDefence,
    afterwards: drawScheduled,
  }),
  action({
    method: 'DELETE',
    path: DEFENCE,
    access: 'instructor',
    what: 'cancellation of a defence',
    act: cancelDefence,
  }),
  route({
    method: 'PUT',
    path: `${DEFENCE}/code`,
    access: 'staff',
    body: z.object({ isOpen: z.boolean() }),
    handle: (call) => replaceCode(call, requireDefenceParam(call).id, call.body.isOpen),
  }),
  route({
    method: 'POST',
    path: `${DEFENCE}/draws/:user`,
    access: 'instructor',
    async handle(call) {
      const { school, inClass } = call
      const [{ id: lesson }, { id: user }] = [requireDefenceParam(call), await requireLearnerParam(call)]
      const { next } = await loadCandidacy(school, inClass.id, lesson, user)
      if (next) await discardDraw(school.db, next)
      await refreshDraws(school, inClass.id, lesson, user)
    },
  }),
  route({
    method: 'GET',
    path: DEFENCE,
    access: 'member',
    async handle(call) {
      const defence = requireDefenceParam(call)
      await settleAttempts(DEFENCES, call.school, { user_id: call.caller.id })
      return loadOwnDefence(call, defence)
    },
  }),
  route({
    method: 'POST',
    path: `${DEFENCE}/entries`,
    access: 'member',
    body: z.object({ code: z.string() }),
    handle: (call) => enterDefence(call, requireDefenceParam(call)),
  }),
  route({
    method: 'GET',
    path: `${SITTING}/work`,
    access: 'member',
    async handle(call): Promise<Code> {
      const work = await loadDefendedWork(call.school, await onSitting(call, async (_db, sitting) => sitting))
      if (work === undefined) throw notFound('lesson')
      return toCode(work.graded.lesson.start, work.files)
    },
  }),
  route({
    method: 'PUT',
    path: `${SITTING}/predictions/:number`,
    access: 'member',
    body: z.object({ prediction: z.int().check(z.minimum(0)) }),
    handle: (call) => onSitting(call, (db, sitting) => lockPrediction(call, db, sitting)),
  }),
  route({
    method: 'PUT',
    path: `${SITTING}/answers/:number`,
    access: 'member',
    limit: LIMITS.answer,
    body: answerSchema,
    handle: (call) => onSitting(call, (db, sitting) => recordAnswer(call, db, sitting, call.body as Answer)),
  }),
  route({
    method: 'GET',
    path: `${SITTING}/result`,
    access: 'member',
    handle: (call) => onSitting(call, (db, sitting) => loadResult(call, db, sitting)),
  }),
  route({
    method: 'POST',
    path: `${SITTING}/replays`,
    access: 'staff',
    worksWhenArchived: true,
    handle: (call) => onSitting(call, (db, sitting) => requestReplay(call, db, sitting)),
  }),
  action({ method: 'POST', path: `${SITTING}/reopenings`, ...reopeningSteps(DEFENCES, reopenDefence) }),
]
