import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod/mini'
import { validatePolicy, type ClassPolicies, type Policy } from '../../contract/school-teach.ts'
import { action } from '../actions/action.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Db } from '../database/tables.ts'
import { standingsChanged } from '../grades/changes.ts'
import { hasDefaultAttempts, loadClassPolicies } from '../grades/class-policies.ts'
import { toNullableDate, extraMinutesField, reasonField, timeField, timeZoneField } from '../http/fields.ts'
import { HttpError, route, type Call } from '../http/route.ts'
import type { School } from '../school.ts'
import { requireSyllabusEntryParam } from './path-params.ts'
import { lockClass } from '../classes/roster.ts'

const SHARES = 'A percentage must be from 0 to 100.'
const share = z.number().check(z.minimum(0, SHARES), z.maximum(1, SHARES))
const ATTEMPTS = 'Allow from 1 to 1000 attempts, or leave the field empty.'

/** What is left out stays as it is. */
const policySchema = z.partial(
  z.object({
    opens: timeField,
    due: timeField,
    timeZone: timeZoneField,
    late: share,
    penaltyPerDay: share,
    attempts: z.nullable(z.int(ATTEMPTS).check(z.minimum(1, ATTEMPTS), z.maximum(1000, ATTEMPTS))),
    extraMinutes: extraMinutesField,
  }),
)

/** A null `policy` goes back to grading.yaml. With `follows`, it is refused if somebody has made another change since. */
export interface PolicyChange {
  lesson: SyllabusEntry
  policy: Partial<Policy> | null
  follows?: number | undefined
}

/** [SC5, SC25] Records new rules for some lessons of a class: all of them, or none. `db` is a transaction. */
export async function recordPolicies(
  school: School,
  db: Db,
  by: { class_id: string; author_id: string | null; reason: string },
  changes: readonly PolicyChange[],
): Promise<void> {
  await lockClass(db, by.class_id)
  const policyFor = await loadClassPolicies(db, by.class_id)
  for (const { lesson, policy, follows } of changes) {
    const { isOwn, revision, ...present } = policyFor(lesson)
    if (follows !== undefined && follows !== revision)
      throw new HttpError(
        409,
        `Somebody has just changed the rules of “${lesson.title}”. Nothing was saved: reload the page.`,
      )
    const next = policy === null ? lesson.policy : { ...present, ...policy }
    if (policy === null ? !isOwn : isOwn && isDeepStrictEqual(next, present)) continue
    const nonsense = policy === null ? '' : validatePolicy(next, lesson.title)
    if (nonsense !== '') throw new HttpError(422, nonsense)
    await db
      .insertInto('policies')
      .values({
        ...by,
        lesson: lesson.id,
        at: new Date(school.now()),
        opens: toNullableDate(next.opens),
        due: toNullableDate(next.due),
        time_zone: next.timeZone,
        late: next.late,
        penalty_per_day: next.penaltyPerDay,
        attempts: next.attempts,
        has_default_attempts: next.attempts === present.attempts && (await hasDefaultAttempts(db, by.class_id, lesson)),
        extra_minutes: next.extraMinutes,
        is_withdrawn: policy === null,
      })
      .execute()
    await standingsChanged(school, db, { classId: by.class_id, lesson: lesson.id })
  }
}

const WHAT = 'change of dates and rules'

const save = ({ school, inClass, caller }: Call<'instructor'>, db: Db, reason: string, changes: PolicyChange[]) =>
  recordPolicies(school, db, { class_id: inClass.id, author_id: caller.id, reason }, changes)

/** [SC25] A class's rules for each lesson. */
export const POLICY_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/policies',
    access: 'staff',
    async handle({ school, inClass }): Promise<ClassPolicies> {
      const policyFor = await loadClassPolicies(school.db, inClass.id)
      return Object.fromEntries([...school.syllabus].map(([id, lesson]) => [id, policyFor(lesson)]))
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/policies',
    access: 'instructor',
    what: WHAT,
    body: z.object({
      changes: z.array(
        z.object({ lesson: z.string(), policy: z.nullable(policySchema), follows: z.optional(z.int()) }),
      ),
      reason: reasonField,
    }),
    act(call, db) {
      const changes = new Map(call.body.changes.map((change) => [change.lesson, change]))
      const known = [...changes.values()].map((change) => {
        const lesson = call.school.syllabus.get(change.lesson)
        if (lesson === undefined) throw new HttpError(422, 'The course has no such lesson. Reload the page.')
        return { ...change, lesson } as PolicyChange
      })
      return save(call, db, call.body.reason, known)
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/policies/:part/:name',
    access: 'instructor',
    what: WHAT,
    body: z.extend(policySchema, { reason: reasonField }),
    act(call, db) {
      const { reason, ...policy } = call.body
      return save(call, db, reason, [{ lesson: requireSyllabusEntryParam(call), policy: policy as Partial<Policy> }])
    },
  }),
  action({
    method: 'DELETE',
    path: '/api/classes/:class/policies/:part/:name',
    access: 'instructor',
    what: WHAT,
    act: (call, db) => save(call, db, '', [{ lesson: requireSyllabusEntryParam(call), policy: null }]),
  }),
]
