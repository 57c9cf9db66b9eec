import { sql } from 'kysely'
import type { Lesson } from '../../contract/lesson.ts'
import type { Task } from '../../contract/sitting.ts'
import { isSitting, MINUTE, planSitting, type SittingLesson } from '../../course/sitting/plan.ts'
import { redrawSitting } from '../../course/sitting/redraw.ts'
import { computeSittingEdition } from '../../course/sitting/rules.ts'
import { loadCurrentEdition } from '../../grading/editions/course.ts'
import { hashContent } from '../../course/lesson/archive/contents.ts'
import { editionToLesson, type Edition } from '../../grading/editions/edition.ts'
import type { GradedLesson } from '../../grading/grader.ts'
import { digestLessonChecks } from '../course/syllabus.ts'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'
import type { SchoolCourse } from '../course/school-course.ts'
import type { ExamSnapshot, Sitting } from './tables.ts'

type Source = Pick<School, 'course' | 'db'>
type GradedExam = GradedLesson & { lesson: SittingLesson }
/** With the id of its edition. */
export type StoredExam = ExamSnapshot & { id: string }

/** An exam of the course. */
export function findCourseExam({ course }: Pick<School, 'course'>, id: string): GradedExam | undefined {
  const graded = course.lessons.get(id)
  return graded && isSitting(graded.lesson) && graded.lesson.sitting.badge ? (graded as GradedExam) : undefined
}

/** Neither kind changes while a course is served. `present` is by lesson, and `stored` by edition. */
const caches = new WeakMap<SchoolCourse, { present: Map<string, StoredExam>; stored: Map<string, StoredExam> }>()
const cacheOf = (course: SchoolCourse) =>
  caches.get(course) ?? caches.set(course, { present: new Map(), stored: new Map() }).get(course)!

/** An archived edition has no mails, so it takes today's. For a task that has gone, its title has to do. */
function keptOf(edition: Edition, { lesson }: GradedExam, checks = ''): StoredExam {
  const mailOf = ({ name, title }: Edition['tasks'][number]): Task['mail'] =>
    lesson.sitting.tasks.find((task) => task.name === name)?.mail ?? {
      from: 'The school',
      subject: title,
      text: 'The email for this task is no longer in the course. The subject says what has to be true in the end.',
    }
  const shown: Lesson = { ...lesson, start: {}, solution: {}, checks: {}, sitting: { ...lesson.sitting, tasks: [] } }
  return { id: hashContent(edition), edition, mails: edition.tasks.map(mailOf), lesson: shown, checks }
}

/** An exam as the course has it now. */
export async function loadCurrentExam(course: SchoolCourse, exam: GradedExam): Promise<StoredExam> {
  const { present } = cacheOf(course)
  const { id } = exam.lesson
  if (!present.has(id))
    present.set(id, keptOf(await loadCurrentEdition(exam.lesson, course.folder), exam, digestLessonChecks(exam)))
  return present.get(id)!
}

/** The lesson from which the sittings of a kept exam are drawn. */
export function toSittingLesson({ edition, mails, lesson }: StoredExam): SittingLesson {
  const { sitting, ...rest } = editionToLesson(edition)
  const tasks = sitting.tasks.map((task, i) => ({ ...task, mail: mails[i]! }))
  return { ...rest, sitting: { ...sitting, tasks, badge: true, solutions: lesson.sitting!.solutions } }
}

export async function storeExamEdition(db: Db, { id, ...exam }: StoredExam): Promise<void> {
  if (await db.selectFrom('exam_editions').select('id').where('id', '=', id).executeTakeFirst()) return
  const added = db.insertInto('exam_editions').values({ id, exam: JSON.stringify(exam) })
  await added.onConflict((known) => known.doNothing()).execute()
}

async function stored({ course, db }: Source, id: string): Promise<StoredExam | undefined> {
  const known = cacheOf(course).stored
  if (known.has(id)) return known.get(id)
  const row = await db.selectFrom('exam_editions').select('exam').where('id', '=', id).executeTakeFirst()
  return row && known.set(id, { ...row.exam, id }).get(id)
}

/** Today's exam with a sitting's own minutes, and without later tasks; undefined if its seed then draws other files. */
export async function loadCompatibleCurrentExam(
  course: SchoolCourse,
  sitting: Sitting,
  minutes: number,
): Promise<StoredExam | undefined> {
  const exam = findCourseExam({ course }, sitting.lesson)
  const rules = exam && redrawSitting({ ...exam.lesson, minutes }, sitting)?.sitting
  if (!exam || !rules) return undefined
  const edition = await loadCurrentEdition({ ...exam.lesson, minutes, sitting: rules }, course.folder)
  return keptOf(edition, exam, digestLessonChecks(exam))
}

/** Release 0.1 kept no editions. This looks for the one that a sitting names, and then for any that draws its files. */
async function recovered(school: Source, sitting: Sitting): Promise<StoredExam | undefined> {
  const named = await stored(school, sitting.versions.edition)
  const exam = findCourseExam(school, sitting.lesson)
  if (named || !exam) return named
  const minutes = sitting.time_limit / MINUTE - sitting.extra_minutes
  const { archived } = exam.editions!
  const inArchive = (some: typeof archived): StoredExam | undefined => {
    const editions = some.map(({ edition }) => ({ ...edition, minutes }))
    const found = editions.findLast(
      (one) => computeSittingEdition(planSitting(editionToLesson(one), sitting)) === sitting.edition,
    )
    return found && keptOf(found, exam)
  }
  return (
    inArchive(archived.filter(({ id }) => id === sitting.versions.edition)) ??
    (await loadCompatibleCurrentExam(school.course, sitting, minutes)) ??
    inArchive(archived)
  )
}

/** [SC35] The exam as it was when a sitting began; undefined if that is lost. In a transaction, give that as `db`. */
export async function loadSittingExam(school: Source, sitting: Sitting): Promise<StoredExam | undefined> {
  if (sitting.kept_edition !== null) return stored(school, sitting.kept_edition)
  const exam = await recovered(school, sitting)
  if (exam === undefined) return undefined
  await storeExamEdition(school.db, exam)
  await school.db.updateTable('sittings').set({ kept_edition: exam.id }).where('id', '=', sitting.id).execute()
  return exam
}

/** [SC35] Stores the course's exams when the school starts, so that no sitting depends on the next course. */
export async function storeCourseExams(school: School): Promise<void> {
  const { course, db, log } = school
  await db.transaction().execute(async (trx) => {
    // Servers that start together take turns.
    await sql`lock table exam_editions in share row exclusive mode`.execute(trx)
    const used = trx.selectFrom('sittings').select('kept_edition').where('kept_edition', 'is not', null)
    const exams = [...course.lessons.keys()].flatMap((id) => findCourseExam(school, id) ?? [])
    const present = await Promise.all(exams.map((exam) => loadCurrentExam(course, exam)))
    const unused = trx.deleteFrom('exam_editions').where('id', 'not in', used)
    await unused.where(sql<boolean>`id <> all(${present.map(({ id }) => id)}::text[])`).execute()
    for (const { id, ...exam } of present) {
      // A corrected mail makes no new edition, so it reaches running sittings too.
      const row = { id, exam: JSON.stringify(exam) }
      const added = trx.insertInto('exam_editions').values(row)
      await added.onConflict((known) => known.column('id').doUpdateSet(row)).execute()
      const released = trx.updateTable('sittings').where('kept_edition', 'is', null)
      await released
        .where(sql`versions->>'edition'`, '=', id)
        .set({ kept_edition: id })
        .execute()
    }
  })
  const others = db.selectFrom('sittings').selectAll().where('kept_edition', 'is', null).where('ending', 'is', null)
  for (const sitting of await others.execute())
    if ((await loadSittingExam(school, sitting)) === undefined)
      log.warn(
        { sitting: sitting.id, lesson: sitting.lesson },
        'a running sitting began under Faultline 0.1, and the course no longer has its edition, so it cannot go on. ' +
          'Start the school once with the earlier course, and reopen the sitting if it has ended.',
      )
}
