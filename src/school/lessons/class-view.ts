import { sql } from 'kysely'
import type { CountsFor } from '../../contract/school-lessons.ts'
import type { GradedLesson } from '../../grading/grader.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import { createSyllabus } from '../course/syllabus.ts'
import type { Db } from '../database/tables.ts'
import { withDefences } from '../defences/syllabus.ts'
import type { School } from '../school.ts'
import { entryOfEdition, gradedEdition, findWorldLesson, type Position } from './graded-edition.ts'
import { orderClassLessons } from './order.ts'
import type { BuiltEdition } from './tables.ts'

/** A lesson as one class has it. */
export interface ClassLesson extends Position {
  graded: GradedLesson
  entry: SyllabusEntry
  /** Null for the course's own. */
  edition: { id: string; number: number; built: BuiltEdition } | null
  isWithdrawn: boolean
  /** The course no longer has the world.ts that the edition needs, so it counts as withdrawn. */
  lacksWorld: boolean
}

interface View extends Pick<School, 'course' | 'syllabus'> {
  revision: string
  /** What it was made from. */
  from: Pick<School, 'course' | 'syllabus'>
  lessons: ClassLesson[]
}

/** Beyond this many classes with lessons of their own, those that were asked for longest ago are read again. */
const MAX_CACHED_CLASSES = 50

const schools = new WeakMap<Db, Map<string, View>>()
/** A whole class asks at once after a change. */
const reading = new WeakMap<Db, Map<string, Promise<View>>>()

const mapIn = <T>(maps: WeakMap<Db, Map<string, T>>, db: Db): Map<string, T> =>
  maps.get(db) ?? maps.set(db, new Map()).get(db)!

/** The school with the course as its folder has it. */
export const getBaseSchool = (school: School): School => school.whole ?? school

/** [SC100] Call this in the transaction `db` that changes a class's lessons. Every server and worker then follows. */
export const lessonsChanged = (db: Db, classId: string): Promise<unknown> =>
  db
    .updateTable('classes')
    .set({ lessons_revision: sql`gen_random_uuid()` })
    .where('id', '=', classId)
    .execute()

const revisionOf = async (db: Db, classId: string): Promise<string | null> =>
  (await db.selectFrom('classes').select('lessons_revision').where('id', '=', classId).executeTakeFirst())
    ?.lessons_revision ?? null

/** [SC100] Returns the school with a class's lessons as its course. In a transaction, give that as `db`. */
export const schoolOfClass = async (school: School, classId: string, db = school.db): Promise<School> =>
  schoolAtRevision(school, classId, await revisionOf(db, classId), db)

/** The same for a caller who has read the class's `lessons_revision`. */
export async function schoolAtRevision(
  school: School,
  classId: string,
  revision: string | null,
  db = school.db,
): Promise<School> {
  const whole = getBaseSchool(school)
  if (revision === null) return whole
  const { course, syllabus } = await viewOf(whole, classId, revision, db)
  return { ...whole, course, syllabus, whole }
}

/** A class's lessons in their order, with those that are withdrawn. In a transaction, give that as `db`. */
export async function lessonsOfClass(school: School, classId: string, db = school.db): Promise<ClassLesson[]> {
  const [whole, revision] = [getBaseSchool(school), await revisionOf(db, classId)]
  return revision === null ? lessonsFrom(whole, []) : (await viewOf(whole, classId, revision, db)).lessons
}

/** [SC106] What was handed in before its lesson was withdrawn still gets its grade. `school` has the class's lessons. */
export async function findGradedLesson(
  school: School,
  classId: string,
  lesson: string,
): Promise<GradedLesson | undefined> {
  if (school.whole === undefined) return school.course.lessons.get(lesson)
  return (await lessonsOfClass(school, classId)).find(({ id, lacksWorld }) => id === lesson && !lacksWorld)?.graded
}

async function viewOf(whole: School, classId: string, revision: string, db: Db): Promise<View> {
  const views = mapIn(schools, db)
  // A transaction begins with the school's view. What it reads stays its own, because it may be rolled back.
  let view = views.get(classId) ?? schools.get(whole.db)?.get(classId)
  if (view?.revision !== revision || view.from.course !== whole.course || view.from.syllabus !== whole.syllabus) {
    const [pending, known] = [mapIn(reading, db), view?.lessons ?? []]
    // A transaction has a map of its own: on the embedded database, it would wait for ever for another request's query.
    if (!pending.has(revision))
      pending.set(
        revision,
        readView(whole, classId, revision, db, known).finally(() => pending.delete(revision)),
      )
    view = await pending.get(revision)!
  }
  views.delete(classId)
  views.set(classId, view)
  if (views.size > MAX_CACHED_CLASSES) views.delete(views.keys().next().value!)
  return view
}

async function readView(whole: School, classId: string, revision: string, db: Db, known: ClassLesson[]): Promise<View> {
  const { course, syllabus } = whole
  const rows: Row[] = []
  for (const row of await db.selectFrom('class_lessons').selectAll().where('class_id', '=', classId).execute()) {
    const { edition_id: id } = row
    const edition = known.find((one) => one.edition?.id === id)?.edition
    rows.push({ ...row, edition: id === null ? null : (edition ?? (await readEdition(db, id))) })
  }
  const lessons = lessonsFrom({ course, syllabus }, rows)
  const present = lessons.filter(({ isWithdrawn }) => !isWithdrawn)
  const countsFor = new Map<string, CountsFor>(rows.map(({ lesson, counts_for }) => [lesson, counts_for]))
  // [SC106] A lesson that the class has taken out of all totals stays out of them when it leaves the course.
  const uncounted = rows.filter((row) => row.is_withdrawn && row.counts_for === 'nobody').map(({ lesson }) => lesson)
  const retired = [
    ...lessons
      .filter(({ isWithdrawn }) => isWithdrawn)
      .map(({ id, entry }) => ({ ...entry, isRetired: true, failures: [], countsFor: countsFor.get(id)! })),
    ...[...syllabus.values()]
      .filter(({ id }) => !lessons.some((one) => one.id === id))
      .map((entry) => (uncounted.includes(entry.id) ? { ...entry, countsFor: 'nobody' as const } : entry)),
  ]
  return {
    revision,
    from: { course, syllabus },
    lessons,
    course: { ...course, lessons: new Map(present.map(({ id, graded }) => [id, graded])) },
    syllabus: createSyllabus(await withDefences(db, classId, [...present.map(({ entry }) => entry), ...retired])),
  }
}

/** The maxima of the lessons of which a class has its own edition. */
export async function loadClassMaxPoints(db: Db, classId: string): Promise<Map<string, number>> {
  const maxima = new Map<string, number>()
  const listed = db.selectFrom('class_lessons').select(['lesson', 'edition_id']).where('class_id', '=', classId)
  for (const { lesson, edition_id } of await listed.execute())
    if (edition_id !== null) maxima.set(lesson, (await readEdition(db, edition_id)).built.pointsMax)
  return maxima
}

async function readEdition(db: Db, id: string): Promise<NonNullable<ClassLesson['edition']>> {
  const one = db.selectFrom('lesson_editions').select(['number', 'built']).where('id', '=', id)
  const { number, built } = await one.executeTakeFirstOrThrow()
  return { id, number: number!, built: built! }
}

interface Row extends Pick<ClassLesson, 'edition'> {
  lesson: string
  part: string | null
  position: number | null
  is_withdrawn: boolean
  counts_for: CountsFor
}

function lessonsFrom(school: Pick<School, 'course' | 'syllabus'>, all: readonly Row[]): ClassLesson[] {
  const { course, syllabus } = school
  const rows = all.filter(({ lesson, edition }) => edition !== null || course.lessons.has(lesson))
  const ofCourse = [...course.lessons.values()].map(({ lesson }) => lesson)
  return orderClassLessons(ofCourse, rows).flatMap(([part, ids]) =>
    ids.map((id, i): ClassLesson => {
      const { edition = null, is_withdrawn = false } = rows.find(({ lesson }) => lesson === id) ?? {}
      const position = { id, part, order: i + 1 }
      const graded = edition ? gradedEdition(school, edition.built, position) : course.lessons.get(id)!
      const entry = edition ? entryOfEdition(school, graded, edition.built.pointsMax) : syllabus.get(id)!
      const lacksWorld = edition?.built.worldOf !== undefined && findWorldLesson(school, edition.built) === undefined
      return { ...position, graded, entry, edition, lacksWorld, isWithdrawn: is_withdrawn || lacksWorld }
    }),
  )
}
