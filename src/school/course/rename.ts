import { sql } from 'kysely'
import { toDefenceId } from '../../contract/school-defences.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { listSchoolTables } from '../backup/schema.ts'
import type { Db } from '../database/tables.ts'
import type { SchoolCourse } from './school-course.ts'

/** The former id of each lesson that was renamed, by its present one. */
export type RenamedLessons = ReadonlyMap<string, string>

/** Reads the values of --renamed. `isKnown`: whether the school has served a lesson with this id. */
export function readRenamed(
  given: readonly string[],
  course: SchoolCourse,
  isKnown: (id: string) => boolean,
): RenamedLessons {
  const renamed = new Map<string, string>()
  for (const text of given) {
    const [from = '', to = '', ...rest] = text.split('=').map((id) => id.trim())
    const refuse = (why: string): never => {
      throw new UsageError(`--renamed ${text}: ${why}`)
    }
    if (from === '' || to === '' || rest.length > 0) refuse('write OLD=NEW, such as 01-rest/02-old=01-rest/02-new.')
    const graded = course.lessons.get(to) ?? refuse(`the course has no lesson ${to}. Include its part's folder.`)
    if (course.lessons.has(from)) refuse(`the course still has ${from}.`)
    if (!isKnown(from)) refuse(`this school has never had a lesson ${from}. Include its part's folder.`)
    if (graded.lesson.sitting) refuse('a drill or an exam cannot be renamed, because its sittings refer to its name.')
    if (renamed.has(to) || [...renamed.values()].includes(from)) refuse('another --renamed has the same lesson.')
    renamed.set(to, from)
  }
  return renamed
}

/** Where a learner or a class must not get rows from both ids of a lesson, these columns say whose a row is. */
const ONE_PER_LESSON: Record<string, string[]> = {
  saved_work: ['user_id', 'kind'],
  check_runs: ['class_id', 'user_id'],
  step_times: ['class_id', 'user_id'],
  class_lessons: ['class_id'],
  seen_grades: ['class_id', 'user_id'],
  lesson_schemes: ['class_id'],
  kept_lessons: ['class_id'],
  lesson_groups: ['class_id', 'user_id'],
  lesson_editions: ['class_id'],
  defences: ['class_id'],
}

async function replaceId(db: Db, from: string, to: string): Promise<void> {
  for (const { name, columns } of await listSchoolTables(db)) {
    // The course's own table is written afresh.
    if (name === 'course_group_work' || !columns.some((column) => column.name === 'lesson')) continue
    const table = sql.id(name)
    const keys = ONE_PER_LESSON[name] && sql.join(ONE_PER_LESSON[name].map((column) => sql.id(column)))
    // What was saved under the new id is the later work.
    const isFree = keys ? sql`(${keys}) not in (select ${keys} from ${table} where lesson = ${to})` : sql`true`
    await sql`update ${table} set lesson = ${to} where lesson = ${from} and ${isFree}`.execute(db)
  }
}

/** [SC9] Gives everything that is recorded about a lesson, or its defence, the new id. `db` is a transaction. */
export async function moveRecords(db: Db, from: string, to: string): Promise<void> {
  await replaceId(db, from, to)
  await replaceId(db, toDefenceId(from), toDefenceId(to))
  await sql`update members set grades_revision = gen_random_uuid(), runs_revision = gen_random_uuid()`.execute(db)
}
