import { sql } from 'kysely'
import type { Edition } from '../../contract/edition.ts'
import { applyEdition } from '../../course/editions/apply-edition.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { isSitting, type SittingLesson } from '../../course/sitting/plan.ts'
import type { GradedLesson } from '../../grading/grader.ts'
import { digestLessonChecks } from '../course/syllabus.ts'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'
import type { SchoolCourse } from '../course/school-course.ts'
import { findEditionOf0_1, restoreExam } from './restore.ts'
import type { ExamSnapshot, Sitting } from './tables.ts'

type Source = Pick<School, 'course' | 'db'>
export type GradedExam = GradedLesson & { lesson: SittingLesson; current: Edition }

/** An exam of the course. */
export function findCourseExam({ course }: Pick<School, 'course'>, id: string): GradedExam | undefined {
  const graded = course.lessons.get(id)
  return graded && isSitting(graded.lesson) && graded.lesson.sitting.badge ? (graded as GradedExam) : undefined
}

/** An exam of the course in one of its editions, by default the current one. */
export function snapshotOf(exam: GradedExam, edition = exam.current): ExamSnapshot {
  const { lesson } = exam
  const shown: Lesson = { ...lesson, start: {}, solution: {}, checks: {}, sitting: { ...lesson.sitting, tasks: [] } }
  return { edition, lesson: shown, checks: edition === exam.current ? digestLessonChecks(exam) : '' }
}

/** The lesson from which the sittings of a stored exam are drawn. */
export const toSittingLesson = ({ edition, lesson }: ExamSnapshot) =>
  applyEdition(lesson, edition) as ReturnType<typeof applyEdition> & SittingLesson

/** A corrected mail makes no new edition, so it reaches running sittings too. */
async function storeExamEdition(db: Db, exam: ExamSnapshot): Promise<void> {
  const row = { id: exam.edition.id, exam: JSON.stringify(exam) }
  const added = db.insertInto('exam_editions').values(row)
  await added.onConflict((known) => known.column('id').doUpdateSet(row)).execute()
}

/** Stores an edition, unless the school has it. */
export async function keepExamEdition(db: Db, exam: ExamSnapshot): Promise<void> {
  const known = await db.selectFrom('exam_editions').select('id').where('id', '=', exam.edition.id).executeTakeFirst()
  if (!known) await storeExamEdition(db, exam)
}

/** By their ids. None changes while a course is served. */
const caches = new WeakMap<SchoolCourse, Map<string, ExamSnapshot>>()

/** [SC35] The exam as it was when a sitting began; undefined if that is lost. In a transaction, give that as `db`. */
export async function loadSittingExam({ course, db }: Source, sitting: Sitting): Promise<ExamSnapshot | undefined> {
  const id = sitting.kept_edition
  if (id === null) return undefined
  const known = caches.get(course) ?? caches.set(course, new Map()).get(course)!
  if (known.has(id)) return known.get(id)
  const row = await db.selectFrom('exam_editions').select('exam').where('id', '=', id).executeTakeFirstOrThrow()
  return known.set(id, restoreExam(id, row.exam)).get(id)
}

/** [SC35] Stores the course's exams when the school starts, so that no sitting depends on the next course. */
export async function storeCourseExams(school: School): Promise<void> {
  const { course, db, log } = school
  await db.transaction().execute(async (trx) => {
    // Servers that start together take turns.
    await sql`lock table exam_editions in share row exclusive mode`.execute(trx)
    const used = trx.selectFrom('sittings').select('kept_edition').where('kept_edition', 'is not', null)
    const exams = [...course.lessons.keys()].flatMap((id) => findCourseExam(school, id) ?? [])
    const unused = trx.deleteFrom('exam_editions').where('id', 'not in', used)
    await unused.where(sql<boolean>`id <> all(${exams.map(({ current }) => current.id)}::text[])`).execute()
    for (const exam of exams) await storeExamEdition(trx, snapshotOf(exam))

    for (const sitting of await trx.selectFrom('sittings').selectAll().where('kept_edition', 'is', null).execute()) {
      const exam = findCourseExam(school, sitting.lesson)
      const edition = exam && findEditionOf0_1(exam, sitting)
      if (edition) {
        await keepExamEdition(trx, snapshotOf(exam, edition))
        await trx.updateTable('sittings').set({ kept_edition: edition.id }).where('id', '=', sitting.id).execute()
      } else if (sitting.ending === null)
        log.warn(
          { sitting: sitting.id, lesson: sitting.lesson },
          'a running sitting began under Faultline 0.1, and the course no longer has its edition, so it cannot continue. ' +
            'Start the school once with the earlier course, and reopen the sitting if it has ended.',
        )
    }
  })
}
