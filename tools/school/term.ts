import { sql } from 'kysely'
import type { Lesson } from '../../src/contract/lesson.ts'
import type { Grade, GradedCheck } from '../../src/grading/grader.ts'
import type { Db } from '../../src/school/database/tables.ts'
import { toResultColumns } from '../../src/school/grades/result-summary.ts'
import { DAY } from '../../src/school/limits.ts'

const CHECKS = 10
/** How many checks each of the made-up results fails. */
const FAILING = [0, 0, 1, 3, 6]
const SUBMISSIONS = 3

/** A result of the size of a real one. */
function gradeFailing({ id, points }: Lesson, failing: number): Grade {
  const checks = Array.from({ length: CHECKS * 2 }, (_, i): GradedCheck => {
    const [number, fails] = [i % CHECKS, i % CHECKS < failing]
    return {
      id: `checks/test_service.py::test_number_${number}`,
      title: `Check ${number} of ${id} finds that the service keeps its promise`,
      seed: 1 + Math.floor(i / CHECKS),
      outcome: fails ? 'failed' : 'passed',
      points: points / CHECKS,
      hidden: false,
      message: fails
        ? `GET /orders/${number} got 500 Internal Server Error after 0.31 s, expected 200 with the order`
        : '',
      hint: fails ? 'Read the log of the service. It shows the line that raised the exception.' : '',
      hash: `${number}`.repeat(16),
    }
  })
  return { points: Math.round(points * (1 - failing / CHECKS)), pointsMax: points, problem: '', checks }
}

/**
 * Fills in a term that has just ended. Each lesson had a deadline, and each learner has run Check and handed it in three
 * times, some of them late. The submissions' files are stubs, which no class page reads.
 */
export async function addTerm(db: Db, classId: string, lessons: readonly Lesson[], now: number): Promise<void> {
  for (const [i, lesson] of lessons.entries()) {
    const due = new Date(now - (now % 60_000) - (lessons.length - i) * 3 * DAY)
    const rules = { due, time_zone: 'Europe/Berlin', late: 0.5, penalty_per_day: 0.1, attempts: 5 }
    await db
      .insertInto('policies')
      .values({ class_id: classId, lesson: lesson.id, ...rules })
      .execute()
    const results = FAILING.map((failing, number) => {
      const { grade, summary, failed } = toResultColumns('', gradeFailing(lesson, failing), { checks: '' })
      return sql`(${number}::integer, ${grade}::text::json, ${summary}::text::json, ${failed}::text::json)`
    })
    await sql`
      insert into submissions (id, class_id, user_id, lesson, files, at, fingerprint, key, grade, summary, failed)
      select gen_random_uuid(), class_id, user_id, ${lesson.id}, '{}',
        ${due}::timestamptz + (attempt * 24 - 90 + dice % 30) * interval '1 hour', id, id, grade, summary, failed
      from members, generate_series(1, ${SUBMISSIONS}::integer) as attempt,
        md5(user_id::text || ${lesson.id}::text || attempt) as id, abs(hashtext(id) / 2) as dice,
        (values ${sql.join(results)}) as result (number, grade, summary, failed)
      where class_id = ${classId} and role = 'learner' and number = dice % ${FAILING.length}::integer`.execute(db)
  }
  await sql`
    insert into check_runs (class_id, user_id, lesson, at, points, points_max, failed, failed_runs)
    select distinct on (user_id, lesson) class_id, user_id, lesson, at - interval '1 minute', 1, 1, failed, 1
    from submissions where class_id = ${classId} order by user_id, lesson, at desc`.execute(db)
  // A school does this as it goes, so it never has a whole term's rows to tidy at once.
  await sql`vacuum analyze`.execute(db)
  await sql`checkpoint`.execute(db)
}
