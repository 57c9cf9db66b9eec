import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod/mini'
import type { Decision, LearnerInLesson } from '../../contract/school-teach.ts'
import { grantExtraTime } from '../exams/extra-time.ts'
import { standingsChanged } from '../grades/changes.ts'
import { rescalePoints } from '../grades/standing.ts'
import { loadExplainedStanding, type ExplainedStanding } from '../grades/standings.ts'
import { toNullableDate, extraMinutesField, reasonField, textField, timeField } from '../http/fields.ts'
import { HttpError, route } from '../http/route.ts'
import { listLearnerWork } from './learner-work.ts'
import { requireSyllabusEntryParam, requireLearnerParam } from './path-params.ts'

const ATTEMPTS = 'Give from 0 to 1000 extra attempts.'

/** What is left out stays as it is. With `follows`, it is refused if somebody has made another decision since. */
const decisionSchema = z.object({
  extension: timeField,
  points: z.nullable(z.number().check(z.minimum(0, 'Points cannot be negative.'))),
  late: z.nullable(z.boolean()),
  excused: z.boolean(),
  comment: textField('comment', 5000),
  extraAttempts: z.optional(z.int(ATTEMPTS).check(z.minimum(0, ATTEMPTS), z.maximum(1000, ATTEMPTS))),
  extraMinutes: z.optional(extraMinutesField),
  follows: z.optional(z.int()),
  reason: reasonField,
})

/** The decision in force, with its points out of the lesson's present maximum. */
function decisionIn({ facts, standing }: ExplainedStanding): Decision {
  const { revision: _revision, pointsMax, points, ...decision } = facts.decision
  return { ...decision, points: points === null ? null : rescalePoints(points, pointsMax, standing.pointsMax) }
}

/** [SC5, SC25] The exceptions for single learners. */
export const DECISION_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/members/:user/lessons/:part/:name',
    access: 'staff',
    async handle(call): Promise<LearnerInLesson> {
      const [user, lesson] = [(await requireLearnerParam(call)).id, requireSyllabusEntryParam(call).id]
      const explained = await loadExplainedStanding(call.school, call.inClass.id, user, lesson)
      const { seed: _seed, ...written } = explained.written
      return {
        standing: explained.standing,
        decision: decisionIn(explained),
        revision: explained.facts.decision.revision,
        written,
        works: await listLearnerWork(call, user, lesson),
      }
    },
  }),
  route({
    method: 'PUT',
    path: '/api/classes/:class/members/:user/lessons/:part/:name',
    access: 'staff',
    body: decisionSchema,
    async handle(call) {
      const { school, inClass, caller } = call
      const { follows, reason, ...given } = call.body
      const [user, { id: lesson, pointsMax }] = [(await requireLearnerParam(call)).id, requireSyllabusEntryParam(call)]
      if ((given.points ?? 0) > pointsMax) throw new HttpError(422, `This lesson has only ${pointsMax} points.`)
      await school.db.transaction().execute(async (db) => {
        const member = { class_id: inClass.id, user_id: user }
        await db
          .selectFrom('members')
          .select('role')
          .where((is) => is.and(member))
          .forUpdate()
          .execute()
        const explained = await loadExplainedStanding({ ...school, db }, inClass.id, user, lesson)
        if (follows !== undefined && follows !== explained.facts.decision.revision)
          throw new HttpError(
            409,
            'Somebody has just changed this. Nothing was saved: open it again to see what they decided.',
          )
        const present = decisionIn(explained)
        const next = { ...present, ...given } as Decision
        if (isDeepStrictEqual(next, present)) return
        if (inClass.role === 'assistant' && !isDeepStrictEqual(next, { ...present, comment: next.comment }))
          throw new HttpError(403, 'An assistant can change only the comment. Ask an instructor.')
        const { extension, extraAttempts: extra_attempts, extraMinutes: extra_minutes, ...rest } = next
        const row = { ...member, lesson, ...rest, extension: toNullableDate(extension), extra_attempts, extra_minutes }
        await db
          .insertInto('decisions')
          .values({ ...row, points_max: pointsMax, at: new Date(school.now()), author_id: caller.id, reason })
          .execute()
        await standingsChanged(school, db, { classId: inClass.id, lesson, user })
      })
      await grantExtraTime(school, { class_id: inClass.id, user_id: user })
    },
  }),
]
