import * as z from 'zod/mini'
import { deviceSchema, sittingUpdateSchema, type DealtSitting, type Receipt } from '../../contract/school-exams.ts'
import type { Plan } from '../../course/sitting/plan.ts'
import { action } from '../actions/action.ts'
import { reopeningSteps } from '../attempts/reopening-steps.ts'
import { settleAttempts, withAttempt } from '../attempts/timed-attempt.ts'
import type { Db } from '../database/tables.ts'
import { requireUuid, HttpError, route, type Call } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { loadSittingActions, recordSittingUpdate } from './actions.ts'
import { beginExamSitting, buildExamPaper, redrawSittingPlan, buildSittingReceipt } from './draw-exam.ts'
import { loadSittingExam } from './editions.ts'
import { endSitting, EXAMS } from './end-sitting.ts'
import { listCallerExams } from './overview.ts'
import { continueSitting, reopen, listReopenings } from './reopen.ts'
import { loadSittingDetail, listExamRolls, listSupervisedSittings } from './supervision.ts'
import type { ExamSnapshot, Sitting } from './tables.ts'

/**
 * Acts on the caller's sitting, unless it is over. `act` returns an HttpError instead of throwing it, so that what it has
 * written is kept.
 */
async function whileRunning(
  call: Call<'member'>,
  act: (db: Db, sitting: Sitting, plan: Plan, exam: ExamSnapshot) => Promise<Receipt | HttpError>,
): Promise<Receipt> {
  const outcome = await withAttempt(EXAMS, call, call.caller.id, async (db, sitting) => {
    if (sitting.ending !== null) return buildSittingReceipt(sitting, null)
    const exam = await loadSittingExam({ ...call.school, db }, sitting)
    if (exam === undefined) return buildSittingReceipt(await endSitting(call.school, db, sitting, 'outdated'), null)
    return act(db, sitting, redrawSittingPlan(exam, sitting), exam)
  })
  if (outcome instanceof HttpError) throw outcome
  return outcome
}

const change = (db: Db, { id }: Sitting) => db.updateTable('sittings').where('id', '=', id)

/** Exams that the school deals and times. */
export const EXAM_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/exams',
    access: 'member',
    async handle(call) {
      await settleAttempts(EXAMS, call.school, { user_id: call.caller.id })
      return listCallerExams(call)
    },
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/candidates',
    access: 'staff',
    handle: ({ school, inClass }) => listExamRolls(school, inClass.id),
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/sittings/:sitting',
    access: 'staff',
    handle: ({ school, inClass, params }) =>
      loadSittingDetail(school, inClass.id, requireUuid(params['sitting'], 'sitting')),
  }),
  action({
    method: 'POST',
    path: '/api/classes/:class/sittings/:sitting/reopenings',
    ...reopeningSteps(EXAMS, reopen),
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/sittings/:sitting/continuation',
    access: 'member',
    handle: (call) =>
      withAttempt(EXAMS, call, call.caller.id, (db, sitting) => continueSitting(call.school, db, sitting)),
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/sittings',
    access: 'staff',
    handle: ({ school, inClass }) => listSupervisedSittings(school, inClass.id),
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/sittings',
    access: 'member',
    body: z.object({ lesson: z.string() }),
    async handle(call) {
      await settleAttempts(EXAMS, call.school, { user_id: call.caller.id })
      return { id: await beginExamSitting(call, call.body.lesson) }
    },
  }),
  route({
    method: 'PUT',
    path: '/api/classes/:class/sittings/:sitting/device',
    access: 'member',
    body: z.object({ device: deviceSchema }),
    handle: (call) =>
      whileRunning(call, async (db, sitting, plan, exam): Promise<DealtSitting> => {
        const { device } = call.body
        const isSameDevice = device === sitting.device
        const moves = sitting.moves + Number(!isSameDevice && sitting.device !== null)
        await change(db, sitting).set({ device, moves }).execute()
        return {
          ...buildSittingReceipt(sitting, plan),
          ...buildExamPaper(exam, plan, sitting),
          commands: await loadSittingActions(db, sitting),
          report: sitting.report,
          paused: sitting.paused,
          silent: call.school.now() - sitting.seen_at.getTime(),
          isSameDevice,
          reopenings: (await listReopenings(db, sitting)).length,
        }
      }),
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/sittings/:sitting/news',
    access: 'member',
    limit: LIMITS.submission,
    body: sittingUpdateSchema,
    handle: (call) =>
      whileRunning(call, async (db, sitting, plan) => {
        const { school, body } = call
        if (body.device !== sitting.device) return new HttpError(409, 'The sitting has moved to another device.')
        try {
          const now = await recordSittingUpdate(db, sitting, plan, body, school.now())
          // [SC37] A page hands in by itself when its time is up, but there may be more than it knows of.
          const { limit = Infinity } = body
          const hasMoreTime = body.now >= limit && limit < sitting.time_limit
          return buildSittingReceipt(
            body.isHandedIn && !hasMoreTime ? await endSitting(school, db, now, 'handed-in') : now,
            plan,
          )
        } catch (error) {
          if (!(error instanceof HttpError)) throw error
          await change(db, sitting)
            .set({ refusals: sitting.refusals + 1 })
            .execute()
          return error
        }
      }),
  }),
]
