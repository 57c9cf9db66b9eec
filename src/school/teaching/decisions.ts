import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod/mini'
import type { Decision, LearnerInLesson } from '../../contract/school-teach.ts'
import { rescalePoints } from '../../grading/best-attempt.ts'
import { action } from '../actions/action.ts'
import { listMovedDeadlines } from '../actions/conclusions.ts'
import type { Db } from '../database/tables.ts'
import { rescheduleExtraAttempts } from '../grades/attempt-limit.ts'
import { standingsChanged } from '../grades/changes.ts'
import { loadExplainedStanding, type ExplainedStanding } from '../grades/standings.ts'
import { toNullableDate, extraMinutesField, reasonField, textField, timeField } from '../http/fields.ts'
import { HttpError, route, type Call } from '../http/route.ts'
import { listQuestions } from '../marking/questions.ts'
import { listLearnerWork } from './learner-work.ts'
import { requireSyllabusEntryParam, requireLearnerParam } from './path-params.ts'

const ATTEMPTS = 'Enter from 0 to 1000 extra attempts.'
const BONUS = 'Enter from 0 to 1000 bonus points.'

/** What is left out stays as it is. With `follows`, it is refused if somebody has made another decision since. */
const decisionSchema = z.object({
  extension: z.optional(timeField),
  points: z.optional(z.nullable(z.number().check(z.minimum(0, 'Points cannot be negative.')))),
  late: z.optional(z.nullable(z.boolean())),
  excused: z.optional(z.boolean()),
  comment: z.optional(textField('comment', 5000)),
  extraAttempts: z.optional(z.int(ATTEMPTS).check(z.minimum(0, ATTEMPTS), z.maximum(1000, ATTEMPTS))),
  extraMinutes: z.optional(extraMinutesField),
  bonus: z.optional(z.number().check(z.minimum(0, BONUS), z.maximum(1000, BONUS))),
  /** An extra attempt goes to work that was handed in beyond the limit, and not to the next hand-in. */
  countsEarlierWork: z._default(z.boolean(), false),
  follows: z.optional(z.int()),
  reason: reasonField,
})

/** The decision in force, with its points out of the lesson's present maximum. */
export function decisionIn({ facts, standing }: ExplainedStanding): Decision {
  const { revision: _revision, attemptsFrom: _from, pointsMax, points, ...decision } = facts.decision
  return { ...decision, points: points === null ? null : rescalePoints(points, pointsMax, standing.pointsMax) }
}

/** Adds a row to the log of decisions. `db` is a transaction. */
export async function insertDecision(
  { school, inClass, caller }: Pick<Call<'staff'>, 'school' | 'inClass' | 'caller'>,
  db: Db,
  user: string,
  { standing, facts: { decision: present } }: ExplainedStanding,
  { extension, extraAttempts, extraMinutes, ...rest }: Decision,
  { reason, countsEarlierWork = false }: { reason: string; countsEarlierWork?: boolean },
): Promise<void> {
  const from = rescheduleExtraAttempts(present.attemptsFrom, present.extraAttempts, extraAttempts, school.now())
  await db
    .insertInto('decisions')
    .values({
      ...rest,
      ...{ class_id: inClass.id, user_id: user, lesson: standing.lesson, points_max: standing.pointsMax },
      ...{ extension: toNullableDate(extension), extra_attempts: extraAttempts, extra_minutes: extraMinutes },
      attempts_from: JSON.stringify(countsEarlierWork ? [] : from),
      ...{ at: new Date(school.now()), author_id: caller.id, reason },
    })
    .execute()
  await standingsChanged(school, db, { classId: inClass.id, lesson: standing.lesson, user })
}

/** `db` is a transaction. */
async function recordDecision(
  call: Call<'staff', z.infer<typeof decisionSchema>>,
  db: Db,
  user: string,
  lesson: string,
): Promise<void> {
  const { school, inClass } = call
  const { follows, reason, countsEarlierWork, ...given } = call.body
  const explained = await loadExplainedStanding({ ...school, db }, inClass.id, user, lesson)
  const { pointsMax } = explained.standing
  if ((given.points ?? 0) > pointsMax)
    throw new HttpError(422, `This lesson has only ${pointsMax} points. Give the rest as a bonus.`)
  if (follows !== undefined && follows !== explained.facts.decision.revision)
    throw new HttpError(
      409,
      'Somebody has just changed this decision. Nothing was saved: reopen it to see their change.',
    )
  const present = decisionIn(explained)
  const next = { ...present, ...given } as Decision
  const freesAttempts = countsEarlierWork && explained.facts.decision.attemptsFrom.length > 0
  if (isDeepStrictEqual(next, present) && !freesAttempts) return
  if (
    inClass.role === 'assistant' &&
    (freesAttempts || !isDeepStrictEqual(next, { ...present, comment: next.comment }))
  )
    throw new HttpError(403, 'An assistant can change only the comment. Ask an instructor.')
  await insertDecision(call, db, user, explained, next, { reason, countsEarlierWork })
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
      const { seed: _seed, doubt: _doubt, ...written } = explained.written
      return {
        standing: explained.standing,
        decision: decisionIn(explained),
        revision: explained.facts.decision.revision,
        written,
        works: await listLearnerWork(call, user, lesson),
        questions: await listQuestions(call.school.db, call.inClass.id, user, lesson),
      }
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/members/:user/lessons/:part/:name',
    access: 'staff',
    what: 'decision',
    body: decisionSchema,
    act: async (call, db) =>
      recordDecision(call, db, (await requireLearnerParam(call)).id, requireSyllabusEntryParam(call).id),
    conclude: listMovedDeadlines,
  }),
]
