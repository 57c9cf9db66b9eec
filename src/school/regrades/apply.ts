import { sql } from 'kysely'
import * as z from 'zod/mini'
import type { RegradeEffect } from '../../contract/school-teach.ts'
import { plural } from '../../lib/plural.ts'
import { action } from '../actions/action.ts'
import { listChangedFigures } from '../actions/conclusions.ts'
import type { Outcome } from '../actions/perform.ts'
import { toNumberedPerson } from '../classes/learners.ts'
import type { Db } from '../database/tables.ts'
import { factsChanged, standingsChanged } from '../grades/changes.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import { recordEvents } from '../grades/events.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { reasonField } from '../http/fields.ts'
import { HttpError, type Call } from '../http/route.ts'
import { decisionIn, insertDecision } from '../teaching/decisions.ts'
import { requireLessonParam } from '../teaching/path-params.ts'
import { findPointsWithoutOverride } from './overtaken.ts'
import { loadRegradeProgress } from './preview.ts'

const REPLACED = 'A regrade gave more points than the override.'

const schema = z.object({ id: z.string(), reason: reasonField, removesPointsOf: z._default(z.array(z.string()), []) })

type Application = Call<'instructor', z.infer<typeof schema>>

async function replaceResults({ school, inClass, caller, body: { id, reason } }: Application, db: Db, digest: string) {
  const applied = await db
    .updateTable('regrades')
    .set({ applied_at: new Date(school.now()), author_id: caller.id, reason })
    .where((is) => is.and({ id, digest }))
    .returning('id')
    .executeTakeFirst()
  // An undo can bring back a regrade, an edition or a learner's former class.
  if (applied === undefined)
    throw new HttpError(409, 'The lesson has changed since this regrade began. Discard it, and start another.')
  await sql`delete from regrade_results result using submissions one
    where regrade_id = ${id} and one.id = submission_id
      and (result.summary->>'isUngraded' is not null or one.class_id <> ${inClass.id})`.execute(db)
  await sql`update regrade_results set replaced_grade = one.grade, replaced_summary = one.summary
    from submissions as one where regrade_id = ${id} and one.id = submission_id`.execute(db)
  await sql`update submissions set key = next.key, grade = next.grade, summary = next.summary, failed = next.failed
    from regrade_results as next where regrade_id = ${id} and id = submission_id`.execute(db)
}

async function listOvertaken({ school, inClass }: Application, db: Db, lesson: string) {
  const grades = await computeClassGrades(db, inClass.id, [school.syllabus.get(lesson)!])
  return grades.rows.flatMap((row): RegradeEffect['overtaken'] => {
    const earned = findPointsWithoutOverride(grades, row, 0, row.facts.get(lesson))
    return earned === null
      ? []
      : [{ learner: toNumberedPerson(row.learner), byHand: row.standings[0]!.points!, earned }]
  })
}

async function apply(call: Application, db: Db): Promise<Pick<RegradeEffect, 'overtaken'>> {
  const [{ school, inClass, body }, graded] = [call, requireLessonParam(call)]
  const [classId, lesson] = [inClass.id, graded.lesson.id]
  const progress = await loadRegradeProgress(school, classId, lesson)
  if (progress?.id !== body.id) throw new HttpError(409, 'This regrade has been applied or discarded. Reload the page.')
  if (progress.done < progress.total) throw new HttpError(409, 'The regrade has not finished yet.')
  await replaceResults(call, db, graded.digest)
  await factsChanged(db, { classId })
  await standingsChanged(school, db, { classId, lesson })
  const overtaken = await listOvertaken(call, db, lesson)
  for (const user of new Set(body.removesPointsOf)) {
    if (!overtaken.some(({ learner }) => learner.id === user))
      throw new HttpError(409, 'Somebody has just changed an override. Nothing was applied: reload the page.')
    const own = await loadExplainedStanding(school, classId, user, lesson)
    await insertDecision(call, db, user, own, { ...decisionIn(own), points: null }, { reason: REPLACED })
  }
  return { overtaken }
}

async function recordChanges(call: Application, db: Db, outcome: Outcome): Promise<void> {
  const [{ school, inClass, caller, body }, lesson] = [call, requireLessonParam(call).lesson.id]
  const results = await db
    .selectFrom('regrade_results')
    .select('submission_id')
    .where('regrade_id', '=', body.id)
    .execute()
  const event = { class_id: inClass.id, lesson, kind: 'regrade', author_id: caller.id } as const
  const ofGrades = listChangedFigures(outcome, lesson).map(({ learner, text }) => ({
    ...event,
    user_id: learner.id,
    text: `A regrade changed the grade ${text}.`,
  }))
  const text = `Regraded ${plural(results.length, 'submission')}, which changed ${plural(ofGrades.length, 'grade')}.`
  await recordEvents(db, school.now(), [...ofGrades, { ...event, text, reason: body.reason }])
}

/** [SC7, SC115] Gives each submission the result of a finished regrade. */
export const APPLY_ROUTE = action({
  method: 'POST',
  path: '/api/classes/:class/regrades/:part/:name/application',
  access: 'instructor',
  what: 'regrade',
  body: schema,
  act: apply,
  conclude: recordChanges,
})
