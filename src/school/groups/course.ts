import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import type { SchoolCourse } from '../course/school-course.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Db } from '../database/tables.ts'

/** [SC120] Tells the database which of these lessons grading.yaml makes group work. `db` is a transaction. */
export async function recordGroupWork(db: Db, course: SchoolCourse, entries: readonly SyllabusEntry[]): Promise<void> {
  const stored = await db.selectFrom('course_group_work').selectAll().execute()
  const before = new Map(stored.map(({ lesson, is_group_work }) => [lesson, is_group_work]))
  const after = new Map(before)
  for (const { id, scheme, isRetired } of entries) {
    if (isRetired) continue
    if (course.lessons.get(id)?.lesson.sitting) after.set(id, false)
    else if (scheme?.isGroupWork) after.set(id, true)
    else after.delete(id)
  }
  if (isDeepStrictEqual(before, after)) return
  const rows = [...after].map(([lesson, is_group_work]) => ({ lesson, is_group_work }))
  await db.deleteFrom('course_group_work').execute()
  if (rows.length > 0) await db.insertInto('course_group_work').values(rows).execute()
  await sql`update members set grades_revision = gen_random_uuid()
    where group_name is not null or user_id in (select user_id from lesson_groups)`.execute(db)
}
