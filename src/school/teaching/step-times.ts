import * as z from 'zod/mini'
import type { StepTime } from '../../contract/school-teach.ts'
import { median } from '../../lib/median.ts'
import { HttpError, route } from '../http/route.ts'
import { requireLessonParam } from './path-params.ts'
import { currentStepId } from '../../contract/lesson-steps.ts'

/** In ms. Whoever has reported nothing for this long has left the lesson. */
const ABSENCE = 3_600_000
/** A page reports every minute, so a longer time is not one that it has measured. */
const MAX_REPORTED_SECONDS = 600

/** [SC90] Adds a learner's working time to the steps that it has ended. A step keeps the time of its first report. */
const REPORT = route({
  method: 'POST',
  path: '/api/classes/:class/step-times',
  access: 'member',
  body: z.object({
    lesson: z.string(),
    seconds: z.int().check(z.minimum(0), z.maximum(MAX_REPORTED_SECONDS)),
    done: z.array(z.string()).check(z.maxLength(100)),
  }),
  async handle({ school, inClass, caller, body: { lesson, seconds, done } }) {
    const steps = school.course.lessons.get(lesson)?.lesson.steps
    if (!steps || !done.every((id) => steps.some((step) => step.id === id)))
      throw new HttpError(422, 'The course has no such lesson or step. Reload the page.')
    const key = { class_id: inClass.id, user_id: caller.id, lesson }
    const at = new Date(school.now())
    await school.db.transaction().execute(async (db) => {
      const row = await db
        .insertInto('step_times')
        .values({ ...key, at, seconds_since: seconds, seconds: '{}' })
        .onConflict((earlier) =>
          earlier
            .columns(['class_id', 'user_id', 'lesson'])
            .doUpdateSet((old) => ({ at, seconds_since: old('step_times.seconds_since', '+', seconds) })),
        )
        .returning(['seconds', 'seconds_since'])
        .executeTakeFirstOrThrow()
      const fresh = [...new Set(done)].filter((id) => !Object.hasOwn(row.seconds, id))
      if (fresh.length === 0) return
      const shares = fresh.map((id) => [id, Math.round(row.seconds_since / fresh.length)] as const)
      await db
        .updateTable('step_times')
        .set({ seconds_since: 0, seconds: JSON.stringify({ ...row.seconds, ...Object.fromEntries(shares) }) })
        .where((is) => is.and(key))
        .execute()
    })
  },
})

/** [SC90] The figures of a lesson's steps. They name nobody. */
const FIGURES = route({
  method: 'GET',
  path: '/api/classes/:class/step-times/:part/:name',
  access: 'staff',
  async handle(call): Promise<StepTime[]> {
    const [{ school, inClass }, { id: lesson, steps = [] }] = [call, requireLessonParam(call).lesson]
    const stored = await school.db
      .selectFrom('step_times')
      .innerJoin('members', (join) =>
        join.onRef('members.class_id', '=', 'step_times.class_id').onRef('members.user_id', '=', 'step_times.user_id'),
      )
      .select(['at', 'seconds'])
      .where((is) => is.and({ 'members.class_id': inClass.id, role: 'learner', lesson }))
      .execute()
    const rows = stored.map(({ at, seconds }) => ({
      at,
      seconds: Object.fromEntries(Object.entries(seconds).map(([id, time]) => [currentStepId(steps, id), time])),
    }))
    const stops = rows
      .filter(({ at }) => school.now() - at.getTime() >= ABSENCE)
      .map(({ seconds }) => steps.findLastIndex(({ id }) => Object.hasOwn(seconds, id)) + 1)
    return steps.map(({ id, title }, i) => {
      const times = rows.flatMap(({ seconds }) => (Object.hasOwn(seconds, id) ? [seconds[id]!] : []))
      return { id, title, done: times.length, seconds: median(times), stopped: stops.filter((at) => at === i).length }
    })
  },
})

export const STEP_TIME_ROUTES = [REPORT, FIGURES]
