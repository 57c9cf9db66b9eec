import { Readable } from 'node:stream'
import * as z from 'zod/mini'
import { lessonProgressSchema } from '../../contract/lesson-progress.ts'
import {
  savedDraftSchema,
  WORK_LIMITS,
  type OwnSubmission,
  type WorkKind,
  type WorkKinds,
} from '../../contract/school-learner.ts'
import { notFound, route, type Call } from '../http/route.ts'
import { hasClassEdition } from '../lessons/learner-routes.ts'
import { createHeldLookup } from '../submissions/held-lessons.ts'
import { toLearnerSubmission } from '../submissions/result-for-learner.ts'
import { DELETION_ROUTES } from './deletion.ts'
import { personalData } from './personal-data.ts'
import { changesSince, saveWork } from './saved-work.ts'

const revision = z.int().check(z.minimum(0))
const revisions = z.record(z.string(), revision)

async function lessonIn({ school, params, caller }: Call<'signed-in'>): Promise<string> {
  const id = `${params['part']}/${params['lesson']}`
  if (!school.course.lessons.has(id) && !(await hasClassEdition(school.db, caller, id))) throw notFound('lesson')
  return id
}

const saving = (kind: WorkKind, value: z.ZodMiniType<WorkKinds[WorkKind]>) =>
  route({
    method: 'PUT',
    path: `/api/${kind}/:part/:lesson`,
    access: 'signed-in',
    limit: WORK_LIMITS.lesson,
    body: z.object({ follows: revision, value }),
    handle: async (call) =>
      saveWork(call.school, { user_id: call.caller.id, kind, lesson: await lessonIn(call) }, call.body),
  })

/** What belongs to an account. No path names a user: each route works on the caller's own rows. */
export const LEARNER_ROUTES = [
  saving('drafts', savedDraftSchema),
  saving('progress', lessonProgressSchema),
  route({
    method: 'POST',
    path: '/api/account/changes',
    access: 'signed-in',
    body: z.object({ drafts: revisions, progress: revisions }),
    handle: ({ school, caller, body }) => changesSince(school.db, caller.id, body),
  }),
  route({
    method: 'GET',
    path: '/api/account/submissions/:part/:lesson',
    access: 'signed-in',
    async handle(call): Promise<OwnSubmission[]> {
      const latest = await call.school.db
        .selectFrom('held_submissions')
        .select(['id', 'class_id', 'lesson', 'at', 'grade'])
        .where('user_id', '=', call.caller.id)
        .where('lesson', '=', await lessonIn(call))
        .orderBy('at', 'desc')
        .limit(WORK_LIMITS.listed)
        .execute()
      const [isHeld, own] = [createHeldLookup(call.school, call.caller.id), [] as OwnSubmission[]]
      for (const one of latest)
        own.push({ ...toLearnerSubmission(one, await isHeld(one.class_id, one.lesson, one.at)), classId: one.class_id })
      return own
    },
  }),
  route({
    method: 'GET',
    path: '/api/account/data',
    access: 'signed-in',
    async handle({ school, caller }) {
      const bytes = Readable.from(personalData(school.db, caller.id, createHeldLookup(school, caller.id)), {
        objectMode: false,
      })
      return new Response(Readable.toWeb(bytes) as ReadableStream, { headers: { 'content-type': 'application/json' } })
    },
  }),
  ...DELETION_ROUTES,
]
