import type { Place, Publication } from '../../contract/school-lessons.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { listChangedFigures } from '../actions/conclusions.ts'
import type { Outcome } from '../actions/perform.ts'
import { describeChange, UNUSED, countLessonUsage } from '../course/describe-change.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Db } from '../database/tables.ts'
import { standingsChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { HttpError, type Call } from '../http/route.ts'
import type { School } from '../school.ts'
import { lessonsChanged, lessonsOfClass, getBaseSchool, type ClassLesson } from './class-view.ts'
import { entryOfEdition, gradedEdition, findWorldLesson } from './graded-edition.ts'
import type { BuiltEdition } from './tables.ts'

type ByInstructor = Pick<Call<'instructor'>, 'school' | 'inClass' | 'caller'>

/** Makes a step for an action that changes a class's lessons. */
export const changingLessons =
  <Own extends ByInstructor, T>(change: (call: Own, db: Db, lessons: ClassLesson[]) => Promise<T>) =>
  async (call: Own, db: Db): Promise<T> => {
    const result = await change(call, db, await lessonsOfClass(call.school, call.inClass.id, db))
    await lessonsChanged(db, call.inClass.id)
    return result
  }

type Columns = Partial<{
  edition_id: string | null
  author_id: string
  at: Date
  part: string
  position: number
  is_withdrawn: boolean
}>

export const setLesson = (db: Db, class_id: string, lesson: string, columns: Columns): Promise<unknown> =>
  db
    .insertInto('class_lessons')
    .values({ class_id, lesson, ...columns })
    .onConflict((known) => known.columns(['class_id', 'lesson']).doUpdateSet(columns))
    .execute()

/** [SC5] Adds to the class's history what an instructor has done with a lesson. */
export const recordLessonEvent = (
  { school, inClass, caller }: ByInstructor,
  db: Db,
  lesson: string,
  text: string,
  reason = '',
) =>
  recordEvents(db, school.now(), [{ class_id: inClass.id, lesson, kind: 'lesson', text, author_id: caller.id, reason }])

/** [SC106] Puts a lesson, which may be new, in its place. Returns where that is, in words. */
export async function positionLesson(
  db: Db,
  classId: string,
  lessons: ClassLesson[],
  id: string,
  to: Place,
): Promise<string> {
  const inPart = lessons.filter(({ part }) => part.id === to.part)
  const others = inPart.filter((one) => one.id !== id)
  const before = others.find((one) => one.id === to.after)
  if (inPart.length === 0 || (to.after !== null && before === undefined))
    throw new HttpError(422, 'That position no longer exists. Reload the page, and choose another.')
  const ids = others.map((one) => one.id).toSpliced(before ? others.indexOf(before) + 1 : 0, 0, id)
  for (const [position, lesson] of ids.entries()) await setLesson(db, classId, lesson, { part: to.part, position })
  // PostgreSQL cannot keep a NUL in text.
  return (before ? `after “${before.entry.title}”` : `first in “${inPart[0]!.part.title}”`).replaceAll('\0', '')
}

/** [SC104] Refuses a change whose author has not begun with the edition that the class has now. */
export async function assertCurrentEdition(
  db: Db,
  classId: string,
  current: ClassLesson | undefined,
  basedOn: number | null,
) {
  if (current === undefined || (current.edition?.number ?? 0) === basedOn) return
  const last = await db
    .selectFrom('class_lessons')
    .leftJoin('users', 'users.id', 'author_id')
    .select(['name', 'at'])
    .where((is) => is.and({ class_id: classId, lesson: current.id }))
    .executeTakeFirst()
  const when = last?.at?.toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short', timeZone: 'UTC' })
  const what = when
    ? `${last!.name ?? 'Somebody'} changed “${current.entry.title}” on ${when} UTC`
    : `The course has “${current.entry.title}” in this folder`
  throw new HttpError(409, `${what}, and your draft is not based on that edition. Nothing changed: open it first.`)
}

/** What a class's syllabus would say of a lesson with this edition; with the course's own if `built` is null. */
export function entryWith(school: School, id: string, built: BuiltEdition | null): SyllabusEntry {
  const whole = getBaseSchool(school)
  if (built === null) return whole.syllabus.get(id)!
  if (built.worldOf !== undefined && findWorldLesson(whole, built) === undefined)
    throw new HttpError(422, `This edition needs the world.ts of ${built.worldOf}, which the course no longer has.`)
  const graded = gradedEdition(whole, built, { id, part: built.variants[0]!.lesson.part, order: 0 })
  return entryOfEdition(whole, graded, built.pointsMax)
}

async function describeEdition({ school, inClass }: ByInstructor, db: Db, next: SyllabusEntry): Promise<string[]> {
  const old = school.syllabus.get(next.id)
  if (old === undefined) return ['The class gets a new lesson.']
  const described = describeChange(old, next, (await countLessonUsage(db, inClass.id)).get(next.id) ?? UNUSED)
  return described.length > 0 ? described : ['The lesson’s checks and points, and learners’ work, are unchanged.']
}

/** [SC102] Gives a class an edition, and returns how that changes the lesson. */
export async function makeCurrent(
  call: ByInstructor,
  db: Db,
  lesson: string,
  edition: { id: string; built: BuiltEdition } | null,
  { text, reason }: { text: string; reason: string },
): Promise<{ lesson: string; sentences: string[] }> {
  const { school, inClass, caller } = call
  const [class_id, at, next] = [inClass.id, new Date(school.now()), entryWith(school, lesson, edition?.built ?? null)]
  const sentences = await describeEdition(call, db, next)
  await setLesson(db, class_id, lesson, {
    edition_id: edition?.id ?? null,
    author_id: caller.id,
    at,
    is_withdrawn: false,
  })
  const previews = db.deleteFrom('regrades').where((is) => is.and({ class_id, lesson }))
  await previews.where('applied_at', 'is', null).where('digest', '!=', next.digest).execute()
  await recordLessonEvent(call, db, lesson, [text, ...sentences].join(' '), reason)
  await standingsChanged(school, db, { classId: class_id, lesson })
  return { lesson, sentences }
}

/** [SC102] Records the grades that `makeCurrent` has changed, and counts those that now want a regrade. */
export async function concludeEdition(
  { school, inClass, caller }: ByInstructor,
  db: Db,
  outcome: Outcome,
  { lesson }: { lesson: string },
): Promise<Pick<Publication, 'outdated'>> {
  const event = { class_id: inClass.id, lesson, kind: 'lesson', author_id: caller.id } as const
  const ofGrades = listChangedFigures(outcome, lesson).map(({ learner, text }) => ({
    ...event,
    ...{ user_id: learner.id, text: `The grade went ${text}.`, reason: 'The lesson has a new maximum.' },
  }))
  await recordEvents(db, school.now(), ofGrades)
  const isOutdated = (own: LessonStanding): boolean => own.lesson === lesson && own.isOutdated
  return { outdated: [...outcome.after[0]!.rows.values()].filter(({ standings }) => standings.some(isOutdated)).length }
}
