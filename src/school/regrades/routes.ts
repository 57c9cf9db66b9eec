import { sql } from 'kysely'
import type { Regrade } from '../../contract/school-teach.ts'
import { route, type Call } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { requireLessonParam } from '../teaching/path-params.ts'
import { APPLY_ROUTE } from './apply.ts'
import { loadRegradeProgress } from './preview.ts'

/** [SC7] Grades every submission of a lesson again. Nothing changes until an instructor applies the result. */
async function begin(call: Call<'instructor'>): Promise<void> {
  const { school, inClass } = call
  const {
    lesson: { id: lesson },
    digest,
  } = requireLessonParam(call)
  await school.db.transaction().execute(async (db) => {
    const regrade = await db
      .insertInto('regrades')
      .values({ class_id: inClass.id, lesson, digest })
      .onConflict((running) => running.doNothing())
      .returning('id')
      .executeTakeFirst()
    if (regrade === undefined) return
    const { rows } = await sql<{ submission: string }>`
      insert into regrade_results (regrade_id, submission_id)
      select ${regrade.id}::uuid, id from submissions where class_id = ${inClass.id} and lesson = ${lesson} and key is not null
      returning submission_id as submission`.execute(db)
    // Whatever is handed in meanwhile goes first.
    const jobs = rows.map((row) => ({ data: { ...row, regrade: regrade.id }, priority: -LIMITS.waiting }))
    await school.queue.sendAll(db, 'grade', jobs)
  })
}

export const REGRADE_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/regrades/:part/:name',
    access: 'staff',
    handle: (call): Promise<Regrade | null> =>
      loadRegradeProgress(call.school, call.inClass.id, requireLessonParam(call).lesson.id),
  }),
  route({ method: 'PUT', path: '/api/classes/:class/regrades/:part/:name', access: 'instructor', handle: begin }),
  APPLY_ROUTE,
  route({
    method: 'DELETE',
    path: '/api/classes/:class/regrades/:part/:name',
    access: 'instructor',
    async handle(call) {
      const own = { class_id: call.inClass.id, lesson: requireLessonParam(call).lesson.id }
      const regrades = call.school.db.deleteFrom('regrades').where((is) => is.and(own))
      await regrades.where('applied_at', 'is', null).execute()
    },
  }),
]
