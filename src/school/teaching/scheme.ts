import { sql } from 'kysely'
import * as z from 'zod/mini'
import { COUNTS, MAX_DROPPED, MAX_WEIGHT, RELEASES, type LessonScheme } from '../../contract/scheme.ts'
import { isDefenceId } from '../../contract/school-defences.ts'
import type { ClassScheme, SchemeChange } from '../../contract/school-scheme.ts'
import { plural } from '../../lib/plural.ts'
import { action } from '../actions/action.ts'
import type { Db } from '../database/tables.ts'
import { factsChanged } from '../grades/changes.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import { loadClassRules } from '../grades/class-policies.ts'
import { recordEvents, type ClassEvent } from '../grades/events.ts'
import { isHeld } from '../grades/release.ts'
import { awaitsMarks, hasOutdatedMark, loadDropLowest } from '../grades/totals.ts'
import { reasonField } from '../http/fields.ts'
import { HttpError, route, type Call } from '../http/route.ts'
import { TOTAL } from '../../contract/school-lti.ts'
import { queueScores } from '../lti/score-queue.ts'

const WEIGHT = `A weight must be above 0, and at most ${MAX_WEIGHT}. If a lesson should not count, choose Practice.`
const DROPPED = `Drop from 0 to ${MAX_DROPPED} grades.`

const changeSchema = z.object({
  dropLowest: z.optional(z.int(DROPPED).check(z.minimum(0, DROPPED), z.maximum(MAX_DROPPED, DROPPED))),
  lessons: z.optional(
    z.record(
      z.string(),
      z.partial(
        z.object({
          weight: z.number(WEIGHT).check(z.positive(WEIGHT), z.maximum(MAX_WEIGHT, WEIGHT)),
          counts: z.enum(COUNTS),
          release: z.enum(RELEASES),
          isGroupWork: z.boolean(),
        }),
      ),
    ),
  ),
  reason: reasonField,
})

const SENTENCES: { [Key in keyof LessonScheme]: (value: LessonScheme[Key]) => string } = {
  weight: (weight) => `The lesson’s weight is ${weight}.`,
  counts: (counts) =>
    ({
      normal: 'The lesson counts, and can be dropped.',
      always: 'The lesson counts, and is never dropped.',
      bonus: 'The lesson earns bonus points.',
      practice: 'The lesson is practice, and does not count.',
    })[counts],
  release: (release) =>
    ({
      'at-once': 'The lesson’s results are released.',
      deadline: 'The lesson’s results are held back until the deadline.',
      'on-request': 'The lesson’s results are held back.',
    })[release],
  isGroupWork: (is) => (is ? 'The lesson is group work.' : 'The lesson is individual work.'),
}

const describe = <Key extends keyof LessonScheme>(key: Key, scheme: LessonScheme): string => SENTENCES[key](scheme[key])

/** `db` is a transaction. */
export async function recordScheme(
  { school, inClass: { id: class_id }, caller }: Call<'instructor'>,
  db: Db,
  { dropLowest, lessons = {} }: SchemeChange,
  reason: string,
): Promise<void> {
  const [rulesFor, events] = [await loadClassRules(db, class_id), [] as ClassEvent[]]
  const event = { class_id, kind: 'class', author_id: caller.id, reason } as const
  for (const [lesson, change] of Object.entries(lessons)) {
    const present = rulesFor(school.syllabus.get(lesson)!).scheme
    const next = { ...present, ...change }
    // [SC174] Only what was chosen is stored, so that the rest follows grading.yaml and the defaults.
    const merged = sql<string>`(lesson_schemes.scheme::jsonb || excluded.scheme::jsonb)::json`
    await db
      .insertInto('lesson_schemes')
      .values({ class_id, lesson, scheme: JSON.stringify(change) })
      .onConflict((one) => one.columns(['class_id', 'lesson']).doUpdateSet({ scheme: merged }))
      .execute()
    const changed = (Object.keys(change) as (keyof LessonScheme)[]).filter((key) => next[key] !== present[key])
    if (changed.length > 0) events.push({ ...event, lesson, text: changed.map((key) => describe(key, next)).join(' ') })
    const isRegrouped = next.isGroupWork !== present.isGroupWork
    if (isRegrouped) await factsChanged(db, { classId: class_id })
    if (isRegrouped || next.release !== present.release) await queueScores(school, db, { classId: class_id, lesson })
  }
  if (dropLowest !== undefined && dropLowest !== (await loadDropLowest({ ...school, db }, class_id))) {
    await db.updateTable('classes').set({ drop_lowest: dropLowest }).where('id', '=', class_id).execute()
    events.push({ ...event, text: `Totals drop each learner’s ${plural(dropLowest, 'lowest grade')}.` })
  }
  await recordEvents(db, school.now(), events)
  if (events.length > 0) await queueScores(school, db, { classId: class_id, lesson: TOTAL })
}

function refuseNonsense({ school }: Call<'instructor'>, { lessons = {} }: SchemeChange): void {
  for (const [id, { isGroupWork }] of Object.entries(lessons)) {
    if (!school.syllabus.has(id)) throw new HttpError(422, 'The course has no such lesson. Reload the page.')
    const { sitting, title } = school.course.lessons.get(id)?.lesson ?? {}
    if (isGroupWork && sitting)
      throw new HttpError(422, `“${title}” is a drill or an exam, which everybody sits alone.`)
    if (isGroupWork && isDefenceId(id)) throw new HttpError(422, 'Each member of a group sits a defence alone.')
  }
}

/** [SC110] [SC111] How a class's lessons count, and when their results are released. */
export const SCHEME_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/scheme',
    access: 'staff',
    async handle({ school, inClass }): Promise<ClassScheme> {
      const { lessons, rows } = await computeClassGrades(school.db, inClass.id, school.syllabus.values())
      return {
        dropLowest: await loadDropLowest(school, inClass.id),
        lessons: lessons.map(({ policy: { scheme }, blank: { lesson, title, pointsMax, due, isRetired } }, i) => {
          const graded = rows.map(({ standings }) => standings[i]!).filter(({ points }) => points !== null)
          const held = graded.filter((own) => isHeld(own, school.now())).length
          return {
            lesson,
            title,
            pointsMax,
            due,
            isRetired,
            ...scheme,
            held,
            unmarked: graded.filter(awaitsMarks).length,
            outdated: rows.filter(({ standings, facts }) => hasOutdatedMark(standings[i]!, facts.get(lesson))).length,
          }
        }),
      }
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/scheme',
    access: 'instructor',
    what: 'change of the scheme',
    body: changeSchema,
    act(call, db) {
      const change = call.body as SchemeChange
      refuseNonsense(call, change)
      return recordScheme(call, db, change, call.body.reason)
    },
  }),
]
