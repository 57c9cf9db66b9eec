import * as z from 'zod/mini'
import {
  COUNTS_FOR,
  type ClassLessons,
  type CountsFor,
  type Edition,
  type EditionFolder,
  type Place,
} from '../../contract/school-lessons.ts'
import { TOTAL } from '../../contract/school-lti.ts'
import { action } from '../actions/action.ts'
import type { Db } from '../database/tables.ts'
import { reasonField } from '../http/fields.ts'
import { HttpError, notFound, route, type Call } from '../http/route.ts'
import { queueScores } from '../lti/score-queue.ts'
import {
  changingLessons,
  concludeEdition,
  makeCurrent,
  positionLesson,
  recordLessonEvent,
  assertCurrentEdition,
  setLesson,
} from './change.ts'
import { lessonsOfClass, getBaseSchool, type ClassLesson } from './class-view.ts'
import { folderInCourse } from './course-folder.ts'
import { DRAFT_ROUTES } from './drafts.ts'
import { ROUTES_FOR_LEARNERS } from './learner-routes.ts'
import { editionField, placeSchema, UPLOAD_ROUTES, listUnpublishedUploads } from './uploads.ts'

type OfStaff = Pick<Call<'staff'>, 'school' | 'inClass' | 'params'>

const LACKS_WORLD = 'The course no longer has the world.ts that this edition uses. Correct the lesson.'

/** The lesson that a path names as `:part/:name`. It may be withdrawn. */
function named({ params }: OfStaff, lessons: readonly ClassLesson[]): ClassLesson {
  const found = lessons.find(({ id }) => id === `${params['part']}/${params['name']}`)
  if (found === undefined) throw notFound('lesson')
  return found
}

const listedIn = async (call: OfStaff): Promise<ClassLesson> =>
  named(call, await lessonsOfClass(call.school, call.inClass.id))

const isAdded = ({ school }: OfStaff, id: string): boolean => !getBaseSchool(school).course.lessons.has(id)

/** Returns null for edition 0, which is the course's own. */
async function editionIn(db: Db, call: OfStaff, lesson: string, number: number) {
  if (number === 0 && !isAdded(call, lesson)) return null
  const all = db.selectFrom('lesson_editions').select(['id', 'built'])
  const found = await all.where((is) => is.and({ class_id: call.inClass.id, lesson, number })).executeTakeFirst()
  if (found === undefined) throw notFound('edition')
  return { id: found.id, built: found.built! }
}

async function listOf(call: Call<'staff'>): Promise<ClassLessons> {
  const { school, inClass } = call
  const changes = await school.db
    .selectFrom('class_lessons')
    .leftJoin('users', 'users.id', 'author_id')
    .select(['lesson', 'name', 'at'])
    .where('class_id', '=', inClass.id)
    .execute()
  const lessons = (await lessonsOfClass(school, inClass.id)).map(({ id, part, entry, graded, edition, ...one }) => {
    const last = changes.find(({ lesson }) => lesson === id)
    return {
      id,
      title: entry.title,
      part: { id: part.id, title: part.title },
      edition: edition?.number ?? 0,
      isAdded: isAdded(call, id),
      isSitting: graded.lesson.sitting !== undefined,
      isWithdrawn: one.isWithdrawn,
      problem: one.lacksWorld ? LACKS_WORLD : '',
      changed: last?.at ? { by: last.name, at: last.at.getTime() } : null,
    }
  })
  const parts = [...new Map(lessons.map(({ part }) => [part.id, part])).values()]
  // A proof quotes solutions and withheld checks.
  return {
    parts,
    lessons,
    uploads: inClass.role === 'instructor' ? await listUnpublishedUploads(school.db, inClass.id) : [],
  }
}

async function folderOf(call: OfStaff): Promise<EditionFolder> {
  const { id, edition, graded } = await listedIn(call)
  if (graded.lesson.sitting)
    throw new HttpError(422, 'A drill or an exam can be changed only in the course’s folder, on the server.')
  if (edition === null) return { folder: await folderInCourse(getBaseSchool(call.school).course, id), edition: 0 }
  const row = call.school.db.selectFrom('lesson_editions').select('folder').where('id', '=', edition.id)
  return { folder: { ...(await row.executeTakeFirstOrThrow()).folder, id }, edition: edition.number }
}

const IN_TOTALS: Record<CountsFor, string> = {
  nobody: 'The lesson no longer counts in any total.',
  'those-with-a-grade': 'The lesson counts only for learners whose total it raises.',
  everybody: 'The lesson still counts for everybody.',
}

/** A null `countsFor` restores the lesson. */
async function setWithdrawn(
  call: Call<'instructor'>,
  db: Db,
  lessons: ClassLesson[],
  countsFor: CountsFor | null,
  reason = '',
): Promise<void> {
  const [lesson, isWithdrawn] = [named(call, lessons), countsFor !== null]
  if ((call.school.syllabus.get(lesson.id)?.countsFor ?? null) === countsFor) return
  if (lesson.lacksWorld) throw new HttpError(409, LACKS_WORLD)
  if (isWithdrawn && lessons.every((one) => one.isWithdrawn || one === lesson))
    throw new HttpError(409, 'This is the class’s last lesson. Add or restore another first.')
  await setLesson(db, call.inClass.id, lesson.id, {
    is_withdrawn: isWithdrawn,
    ...(countsFor && { counts_for: countsFor }),
  })
  await queueScores(call.school, db, { classId: call.inClass.id, lesson: TOTAL })
  const previews = db.deleteFrom('regrades').where((is) => is.and({ class_id: call.inClass.id, lesson: lesson.id }))
  await previews.where('applied_at', 'is', null).execute()
  const text = countsFor
    ? `Withdrawn. Its grades are kept, and nothing more can be handed in. ${IN_TOTALS[countsFor]}`
    : 'Restored.'
  await recordLessonEvent(call, db, lesson.id, text, reason)
}

const choiceSchema = z.object({ edition: editionField, basedOn: editionField, reason: reasonField })

async function chooseEdition(call: Call<'instructor', z.infer<typeof choiceSchema>>, db: Db, lessons: ClassLesson[]) {
  const [lesson, { edition, basedOn, reason }] = [named(call, lessons), call.body]
  await assertCurrentEdition(db, call.inClass.id, lesson, basedOn)
  const text = `Went back to ${edition === 0 ? 'the course’s edition' : `edition ${edition}`}.`
  const earlier = await editionIn(db, call, lesson.id, edition)
  return { edition, ...(await makeCurrent(call, db, lesson.id, earlier, { text, reason })) }
}

async function place(call: Call<'instructor', Place>, db: Db, lessons: ClassLesson[]): Promise<void> {
  const { id, part } = named(call, lessons)
  if (!isAdded(call, id) && part.id !== call.body.part)
    throw new HttpError(422, 'A built-in lesson must stay in its part, because the part’s badge requires it.')
  const where = await positionLesson(db, call.inClass.id, lessons, id, call.body)
  await recordLessonEvent(call, db, id, `Moved. The lesson now comes ${where}.`)
}

/** [SC100] A class's own list of lessons, and their editions. */
export const LESSON_ROUTES = [
  ...ROUTES_FOR_LEARNERS,
  ...UPLOAD_ROUTES,
  ...DRAFT_ROUTES,
  route({ method: 'GET', path: '/api/classes/:class/lessons', access: 'staff', handle: listOf }),
  route({
    method: 'GET',
    path: '/api/classes/:class/lessons/:part/:name/folder',
    access: 'instructor',
    handle: folderOf,
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/lessons/:part/:name/editions',
    access: 'staff',
    async handle(call): Promise<Edition[]> {
      const own = { class_id: call.inClass.id, lesson: (await listedIn(call)).id }
      const rows = await call.school.db
        .selectFrom('lesson_editions')
        .leftJoin('users', 'users.id', 'author_id')
        .select(['number', 'name', 'at', 'note'])
        .where((is) => is.and(own))
        .where('number', 'is not', null)
        .orderBy('number', 'desc')
        .execute()
      return rows.map(({ number, name, at, note }) => ({ edition: number!, by: name, at: at.getTime(), note }))
    },
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/lessons/:part/:name/edition',
    access: 'instructor',
    what: 'choice of an edition',
    body: choiceSchema,
    act: changingLessons(chooseEdition),
    conclude: concludeEdition,
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/lessons/:part/:name/place',
    access: 'instructor',
    what: 'move of a lesson',
    body: placeSchema,
    act: changingLessons(place),
  }),
  action({
    method: 'PUT',
    path: '/api/classes/:class/lessons/:part/:name/withdrawal',
    access: 'instructor',
    what: 'withdrawal of a lesson',
    body: z.object({ countsFor: z._default(z.enum(COUNTS_FOR), 'those-with-a-grade'), reason: reasonField }),
    act: changingLessons((call, db, lessons) => setWithdrawn(call, db, lessons, call.body.countsFor, call.body.reason)),
  }),
  action({
    method: 'DELETE',
    path: '/api/classes/:class/lessons/:part/:name/withdrawal',
    access: 'instructor',
    what: 'restoration of a lesson',
    act: changingLessons((call: Call<'instructor'>, db, lessons) => setWithdrawn(call, db, lessons, null)),
  }),
]
