import * as z from 'zod/mini'
import type { LessonStanding } from '../../contract/school.ts'
import type { ClassPolicies, LearnerInLesson } from '../../contract/school-teach.ts'
import { HttpError, route, type Call } from '../http/route.ts'
import { standingsChanged } from '../submissions/changes.ts'
import { policiesOf, standingsOf } from '../submissions/standings.ts'
import { learnerIn, lessonIn } from './lookup.ts'
import { worksOf } from './learner-work.ts'

const LONGEST_COMMENT = 5000

const YEARS = 'Choose a date between the years 2000 and 2999.'
const time = z.nullable(z.int().check(z.minimum(Date.UTC(2000, 0), YEARS), z.lt(Date.UTC(3000, 0), YEARS)))
const SHARES = 'A percentage is from 0 to 100.'
const share = z.number().check(z.minimum(0, SHARES), z.maximum(1, SHARES))
const ATTEMPTS = 'Allow from 1 to 1000 attempts, or leave the field empty.'

const policySchema = z.object({
  due: time,
  late: share,
  penaltyPerDay: share,
  attempts: z.nullable(z.int(ATTEMPTS).check(z.minimum(1, ATTEMPTS), z.maximum(1000, ATTEMPTS))),
})

const decisionSchema = z.object({
  extension: time,
  points: z.nullable(z.number().check(z.minimum(0, 'Points cannot be negative.'))),
  late: z.nullable(z.boolean()),
  excused: z.boolean(),
  comment: z
    .string()
    .check(
      z.maxLength(LONGEST_COMMENT, `A comment can have up to ${LONGEST_COMMENT} characters.`),
      z.regex(/^[^\0]*$/, 'A comment cannot contain a NUL character.'),
    ),
})

const dateOf = (at: number | null): Date | null => (at === null ? null : new Date(at))

async function standingIn({ school, inClass }: Call<'instructor'>, user: string, id: string): Promise<LessonStanding> {
  return (await standingsOf(school, inClass.id, user))(user).find(({ lesson }) => lesson === id)!
}

/** [SC25] A class's rules for each lesson, and the exceptions for single learners. */
export const RULE_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/policies',
    access: 'instructor',
    async handle({ school, inClass }): Promise<ClassPolicies> {
      const policyOf = await policiesOf(school, inClass.id)
      const own = await school.db.selectFrom('policies').select('lesson').where('class_id', '=', inClass.id).execute()
      return Object.fromEntries(
        [...school.course.lessons.keys()].map((id) => {
          const { due, late, penaltyPerDay, attempts } = policyOf(id)
          const [limit, isOwn] = [Number.isFinite(attempts) ? attempts : null, own.some(({ lesson }) => lesson === id)]
          return [id, { due: due?.at ?? null, late, penaltyPerDay, attempts: limit, isOwn }]
        }),
      )
    },
  }),
  route({
    method: 'PUT',
    path: '/api/classes/:class/policies/:part/:name',
    access: 'instructor',
    body: policySchema,
    async handle(call) {
      const { school, inClass, body } = call
      const lesson = lessonIn(call).lesson.id
      const { late, attempts } = body
      const policy = { due: dateOf(body.due), late, penalty_per_day: body.penaltyPerDay, attempts }
      if (body.penaltyPerDay > 0 && late === 1)
        throw new HttpError(422, 'Late work cannot lose anything while it is worth at least 100%. Lower that figure.')
      await school.db.transaction().execute(async (db) => {
        await db
          .insertInto('policies')
          .values({ class_id: inClass.id, lesson, ...policy })
          .onConflict((earlier) => earlier.columns(['class_id', 'lesson']).doUpdateSet(policy))
          .execute()
        await standingsChanged(school, db, { classId: inClass.id, lesson })
      })
    },
  }),
  route({
    method: 'DELETE',
    path: '/api/classes/:class/policies/:part/:name',
    access: 'instructor',
    async handle(call) {
      const { school, inClass } = call
      const lesson = lessonIn(call).lesson.id
      await school.db.transaction().execute(async (db) => {
        await db.deleteFrom('policies').where('class_id', '=', inClass.id).where('lesson', '=', lesson).execute()
        await standingsChanged(school, db, { classId: inClass.id, lesson })
      })
    },
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/members/:user/lessons/:part/:name',
    access: 'instructor',
    async handle(call): Promise<LearnerInLesson> {
      const [user, lesson] = [(await learnerIn(call)).id, lessonIn(call).lesson.id]
      const decided = await call.school.db
        .selectFrom('decisions')
        .selectAll()
        .where((is) => is.and({ class_id: call.inClass.id, user_id: user, lesson }))
        .executeTakeFirst()
      const { extension, points = null, late = null, excused = false, comment = '' } = decided ?? {}
      return {
        standing: await standingIn(call, user, lesson),
        decision: { extension: extension?.getTime() ?? null, points, late, excused, comment },
        works: await worksOf(call, user, lesson),
      }
    },
  }),
  route({
    method: 'PUT',
    path: '/api/classes/:class/members/:user/lessons/:part/:name',
    access: 'instructor',
    body: decisionSchema,
    async handle(call) {
      const { school, inClass, body } = call
      const [user, lesson] = [(await learnerIn(call)).id, lessonIn(call).lesson.id]
      const { pointsMax } = await standingIn(call, user, lesson)
      if ((body.points ?? 0) > pointsMax) throw new HttpError(422, `This lesson has only ${pointsMax} points.`)
      const decision = { ...body, extension: dateOf(body.extension) }
      await school.db.transaction().execute(async (db) => {
        await db
          .insertInto('decisions')
          .values({ class_id: inClass.id, user_id: user, lesson, ...decision })
          .onConflict((earlier) => earlier.columns(['class_id', 'user_id', 'lesson']).doUpdateSet(decision))
          .execute()
        await standingsChanged(school, db, { classId: inClass.id, lesson, user })
      })
    },
  }),
]
