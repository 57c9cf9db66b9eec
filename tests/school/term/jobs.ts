import { sql } from 'kysely'
import { Grader } from '../../../src/grading/grader.ts'
import { sendScore } from '../../../src/school/lti/passback.ts'
import { queueDueScores } from '../../../src/school/lti/score-queue.ts'
import type { Jobs } from '../../../src/school/pg-boss.ts'
import type { School } from '../../../src/school/school.ts'
import { gradeSubmission } from '../../../src/school/submissions/grading.ts'

/** What a school's workers do, at the moment that a test chooses. */

/** Empties a queue, and returns its jobs in their order. Fetching and completing each would cost more than running it. */
export async function takeJobs<Name extends keyof Jobs>({ db }: School, name: Name): Promise<Jobs[Name][]> {
  const { rows } = await sql<{ data: Jobs[Name] }>`
    with taken as (delete from pgboss.job where name = ${name} returning *)
    select data from taken group by data order by max(priority) desc, min(created_on)`.execute(db)
  return rows.map(({ data }) => data)
}

export const runGrading = (school: School, job: Jobs['grade']): Promise<void> =>
  gradeSubmission(school, job, new Grader(), {
    ...{ jobs: 1, seconds: 300, isLast: true },
    ended: new AbortController().signal,
  })

/** Includes what the server's timer does. */
export async function sendScores(school: School): Promise<void> {
  await queueDueScores(school)
  for (const job of await takeJobs(school, 'passback')) await sendScore(school, job, true)
}
