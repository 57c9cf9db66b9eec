import { sql } from 'kysely'
import { toDefenceId, type DefenceTerms } from '../../contract/school-defences.ts'
import type { Policy } from '../../contract/school-teach.ts'
import { plural } from '../../lib/plural.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Db } from '../database/tables.ts'
import { standingsChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError, notFound, type Call } from '../http/route.ts'
import { lessonsChanged, schoolOfClass } from '../lessons/class-view.ts'
import { requireLessonParam } from '../teaching/path-params.ts'
import { recordPolicies } from '../teaching/policies.ts'
import { refreshDraws } from './refresh-draws.ts'

/** The defence of the lesson that a path names as `:part/:name`. */
export function requireDefenceParam({ school, params }: Pick<Call, 'school' | 'params'>): SyllabusEntry {
  const found = school.syllabus.get(toDefenceId(`${params['part']}/${params['name']}`))
  if (found === undefined) throw notFound('defence')
  return found
}

type Schedule = DefenceTerms & Pick<Policy, 'opens' | 'due' | 'timeZone'>

/** [DF20] Schedules the defence of a lesson, or changes it. A sitting that has begun keeps its terms. */
export async function scheduleDefence(call: Call<'instructor', Schedule>, db: Db): Promise<void> {
  const { school, inClass, caller } = call
  const { minutes, challenges, ...dates } = call.body
  const { id, sitting } = requireLessonParam(call).lesson
  if (sitting) throw new HttpError(422, 'A drill or an exam has no code to defend.')
  const [row, author_id] = [{ class_id: inClass.id, lesson: toDefenceId(id) }, caller.id]
  const before = school.syllabus.get(row.lesson)
  if (before?.defenceMinutes !== minutes || before.pointsMax !== challenges) {
    await db
      .insertInto('defences')
      .values({ ...row, minutes, challenges })
      .onConflict((known) => known.columns(['class_id', 'lesson']).doUpdateSet({ minutes, challenges }))
      .execute()
    await lessonsChanged(db, inClass.id)
    const text = `The defence has ${plural(challenges, 'challenge')} and takes ${plural(minutes, 'minute')}.`
    await recordEvents(db, school.now(), [{ ...row, kind: 'exam', text, author_id }])
  }
  const own = await schoolOfClass(school, inClass.id, db)
  const change = { lesson: own.syllabus.get(row.lesson)!, policy: dates }
  await recordPolicies(own, db, { class_id: inClass.id, author_id, reason: '' }, [change])
  await standingsChanged(own, db, { classId: inClass.id, lesson: row.lesson })
}

/** [DF21] Call it once the defence that the path names has been scheduled. */
export async function drawScheduled({ school, inClass, params }: Call<'instructor'>): Promise<void> {
  const own = await schoolOfClass(school, inClass.id)
  await refreshDraws(own, inClass.id, requireDefenceParam({ school: own, params }).id)
}

/** [DF20] A defence that somebody has begun, or has a grade in, stays. */
export async function refuseIfDefended(db: Db, defence: { class_id: string; lesson: string }): Promise<void> {
  const sittings = db.selectFrom('defence_sittings').select('id').where('begun_at', 'is not', null)
  const decisions = db.selectFrom('decisions').distinctOn('user_id').select(['points', 'bonus'])
  const latest = await decisions
    .where((is) => is.and(defence))
    .orderBy('user_id')
    .orderBy('id', 'desc')
    .execute()
  const begun = await sittings.where((is) => is.and(defence)).executeTakeFirst()
  if (begun || latest.some(({ points, bonus }) => points !== null || bonus > 0))
    throw new HttpError(
      409,
      'Somebody has begun this defence, or has points in it. To exclude it from totals, set it to Practice under Scheme.',
    )
}

export async function cancelDefence(call: Call<'instructor'>, db: Db): Promise<void> {
  const { school, inClass, caller } = call
  const { id: lesson, title } = requireDefenceParam(call)
  const row = { class_id: inClass.id, lesson }
  const draws = db.deleteFrom('defence_sittings').where('begun_at', 'is', null)
  await draws.where((is) => is.and(row)).execute()
  await refuseIfDefended(db, row)
  await db
    .deleteFrom('defences')
    .where((is) => is.and(row))
    .execute()
  await lessonsChanged(db, inClass.id)
  const text = `“${title}” was cancelled.`
  await recordEvents(db, school.now(), [{ class_id: inClass.id, kind: 'class', text, author_id: caller.id }])
  await standingsChanged(school, db, { classId: inClass.id, lesson })
}

/** [DF28] Gives a new class the defences of another, closed and without sittings. `db` is a transaction. */
export async function copyDefences(db: Db, from: string, to: string): Promise<void> {
  const { rows } = await sql`insert into defences (class_id, lesson, minutes, challenges)
    select ${to}::uuid, lesson, minutes, challenges from defences where class_id = ${from}
    returning lesson`.execute(db)
  if (rows.length > 0) await lessonsChanged(db, to)
}
