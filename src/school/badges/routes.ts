import * as z from 'zod/mini'
import type { ClassBadge, Offer } from '../../contract/school-teach.ts'
import { listMissingLessons } from '../../grading/certify/awards.ts'
import { shortId } from '../../grading/certify/register.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import { requireUuid, notFound, route, type Call } from '../http/route.ts'
import { listSchoolAchievements, conflictingBadge, loadAwardHolds, loadCallerResults, TERMS } from './eligibility.ts'
import { issueBadge } from './issue.ts'
import { PUBLIC_BADGE_ROUTES } from './public-routes.ts'
import { listIssuedBadges } from './register.ts'
import { findUnearnedBadges } from './unearned.ts'
import type { Achievement } from '../../grading/certify/achievements.ts'

const MAX_REASON_LENGTH = 200

const reasonField = z
  .string()
  .check(
    z.trim(),
    z.minLength(1, 'Give a reason.'),
    z.maxLength(MAX_REASON_LENGTH, `A reason can have up to ${MAX_REASON_LENGTH} characters.`),
    z.regex(/^\P{Cc}*$/u, 'A reason cannot contain control characters.'),
  )

/** Changes a badge of the class, and returns its id. */
async function setReplaceable(
  { school, inClass, params }: Call<'instructor'>,
  is_replaceable: boolean,
): Promise<string> {
  const id = requireUuid(params['badge'], 'certificate')
  const own = school.db.updateTable('badges').where('id', '=', id).where('class_id', '=', inClass.id)
  if (!(await own.set({ is_replaceable }).returning('id').executeTakeFirst())) throw notFound('certificate')
  return id
}

/** [SC27, SC29] Learners ask for badges and withdraw them, and instructors revoke them. */
export const BADGE_ROUTES = [
  ...PUBLIC_BADGE_ROUTES,
  route({
    method: 'GET',
    path: '/api/classes/:class/offers',
    access: 'member',
    async handle(call): Promise<Offer[]> {
      const [all, results] = [listSchoolAchievements(call), await loadCallerResults(call)]
      const held = await listIssuedBadges(call.school.db, call.origin, { user_id: call.caller.id })
      const holdsOn = await loadAwardHolds(call, all)
      const missingIn = (achievement: Achievement): Offer['missing'] => {
        const holds = holdsOn(achievement)
        const lessons = listMissingLessons(results, achievement, TERMS.pass, []).map(({ title, reason }) => ({
          title,
          reason,
        }))
        return [...lessons.filter(({ title }) => !holds.some((hold) => hold.title === title)), ...holds]
      }
      return all.map((achievement) => ({
        id: shortId(achievement.id),
        title: achievement.name,
        lessons: achievement.lessons.length,
        missing: missingIn(achievement),
        badge: conflictingBadge(achievement, all, held) ?? null,
      }))
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/badges',
    access: 'member',
    worksWhenArchived: true,
    body: z.object({ offer: z.string() }),
    handle: (call) => issueBadge(call, call.body.offer),
  }),
  route({
    method: 'GET',
    path: '/api/account/badges',
    access: 'signed-in',
    handle: ({ school, origin, caller }) => listIssuedBadges(school.db, origin, { user_id: caller.id }),
  }),
  route({
    method: 'DELETE',
    path: '/api/account/badges/:badge',
    access: 'signed-in',
    async handle({ school, caller, params }) {
      const id = requireUuid(params['badge'], 'certificate')
      const own = school.db.updateTable('badges').where('id', '=', id).where('user_id', '=', caller.id)
      if (!(await own.set({ token: null, path: null }).returning('id').executeTakeFirst()))
        throw notFound('certificate')
    },
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/badges',
    access: 'staff',
    async handle({ school, origin, inClass: { id } }): Promise<ClassBadge[]> {
      const grades = await computeClassGrades(school.db, id, school.syllabus.values())
      const unearned = await findUnearnedBadges(school, id, grades)
      const issued = await listIssuedBadges(school.db, origin, { class_id: id })
      return issued
        .map((badge) => ({ ...badge, problem: unearned.get(badge.id) ?? '' }))
        .toSorted((a, b) => Number(unearned.has(b.id)) - Number(unearned.has(a.id)))
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/badges/:badge/revocation',
    access: 'instructor',
    worksWhenArchived: true,
    body: z.object({ reason: reasonField }),
    async handle(call) {
      const id = await setReplaceable(call, false)
      await call.school.db
        .updateTable('badge_statuses')
        .set({ revoked: call.body.reason })
        .where('id', '=', id)
        .execute()
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/badges/:badge/replacement',
    access: 'instructor',
    worksWhenArchived: true,
    handle: async (call) => void (await setReplaceable(call, true)),
  }),
]
