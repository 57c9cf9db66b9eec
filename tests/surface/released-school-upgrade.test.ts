import { sql } from 'kysely'
import { pino } from 'pino'
import { expect, it } from 'vitest'
import type { GradePage } from '../../src/contract/school-teach.ts'
import { formatCourseChange } from '../../src/school/course/change-report.ts'
import { planChange } from '../../src/school/course/change.ts'
import { isUpToDate } from '../../src/school/database/migrate.ts'
import { openDatabase } from '../../src/school/database/open.ts'
import { DAY } from '../../src/school/limits.ts'
import { getEmbeddedDatabasePath } from '../../src/school/ops/data-folder.ts'
import type { Person } from '../school/fixture.ts'
import { releasedJson } from './released/files.ts'
import { restoring, useReleasedSchool } from './released/school.ts'

const { owner, one } = releasedJson<Record<'owner' | 'one', Person>>('1.0/school/test-only-credentials.json')
const { inClass, lesson, ...stopped } = releasedJson<{
  origin: string
  stoppedAt: number
  inClass: string
  lesson: string
}>('1.0/school/expected.json')

let migrationBefore: unknown

/**
 * In the backup, one learner has 2 of 5 points, and nothing has a deadline. Before the upgrade, this adds what changes
 * totals: a deadline that has passed, one that has not, and a learner who has handed in nothing.
 */
async function withDeadlines(data: string): Promise<void> {
  await restoring('1.0/school/school.backup')(data)
  const database = await openDatabase({ folder: getEmbeddedDatabasePath(data) }, pino({ level: 'error' }))
  const [{ db }, class_id, now] = [database, inClass.split('/').at(-1)!, new Date(stopped.stoppedAt)]
  try {
    migrationBefore = (await sql`select max(name) from kysely_migration`.execute(db)).rows[0]
    for (const [id, days] of Object.entries({ '02-hello/01-hello': -1, [lesson]: 7 })) {
      const rules = { due: new Date(+now + days * DAY), late: 1, penalty_per_day: 0 }
      await db
        .insertInto('policies')
        .values({ class_id, lesson: id, ...rules })
        .execute()
    }
    const added = db.insertInto('users').values({ name: 'Learner Two', created_at: now })
    const { id: user_id } = await added.returning('id').executeTakeFirstOrThrow()
    await db.insertInto('members').values({ class_id, user_id, role: 'learner', joined_at: now }).execute()
  } finally {
    await database.close()
  }
}

const test = useReleasedSchool('1.0/course.json', withDeadlines, stopped)

it('[SC67] [SC110] the totals of a school of release 1.0.0 cover what is due after its upgrade', async () => {
  expect([migrationBefore, await isUpToDate(test.school.db)]).toEqual([{ max: '013-class-lessons' }, true])
  // The overdue lesson is worth 2 points, and the one without a deadline 11.
  const total = { total: 0, outOf: 13 }
  expect(test.upgrade).toMatch(/Learner Two, total: .* to 0 of 13\. Lessons without a deadline now count/)
  const { rows } = await test.json<GradePage>(owner, 'GET', `${inClass}/grades`)
  expect(rows).toMatchObject([{ ...total, cells: { [lesson]: { points: 2, pointsMax: 5 } } }, total])
  expect(await test.json(one, 'GET', `${inClass}/total`)).toMatchObject(total)
  expect(formatCourseChange(await planChange(test.school, { seconds: 300 }))).toBe('')
})
