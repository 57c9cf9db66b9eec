import path from 'node:path'
import { sql } from 'kysely'
import { pino } from 'pino'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { HistoryEntry } from '../../src/contract/school-teach.ts'
import { restoreBackup } from '../../src/school/backup/restore.ts'
import { openDatabase, type DatabaseLocation } from '../../src/school/database/open.ts'
import type { Db } from '../../src/school/database/tables.ts'
import { createApp } from '../../src/school/http/app.ts'
import { DAY } from '../../src/school/limits.ts'
import { openQueue } from '../../src/school/pg-boss.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { openSchool, readSchoolCourse, type School } from '../../src/school/school.ts'
import { finishUpgrades } from '../../src/school/upgrades/run.ts'
import { temporaryPostgres, whyNoPostgres } from '../../tools/school/postgres.ts'
import { folder } from '../cli/faultline.ts'
import { TestSchool, type Person } from '../school/fixture.ts'
import { expectSameResponses, since01, since10, since11 } from './released/announced.ts'
import { released, releasedJson } from './released/files.ts'
import { takeUpCourse } from './released/school.ts'

vi.setConfig({ testTimeout: 300_000 })

const log = pino({ level: 'error' })

interface Expected {
  origin: string
  stoppedAt: number
  inClass: string
  responses: { who: string; address: string; body: object }[]
}

/** Restores the backup of the release whose files begin with `prefix`. `edit` changes it before any upgrade. */
async function restore(prefix: string, onPostgres: boolean, edit?: (db: Db, expected: Expected) => Promise<void>) {
  const expected = releasedJson<Expected>(`${prefix}school/expected.json`)
  const running = new AsyncDisposableStack()
  onTestFinished(() => running.disposeAsync())
  const { dir } = running.adopt(folder(releasedJson(`${prefix}course.json`)), (made) => made.remove())
  const place: DatabaseLocation = onPostgres
    ? { url: running.adopt(await temporaryPostgres(), (postgres) => postgres.end()).url }
    : { folder: path.join(dir, 'database') }

  const database = await openDatabase(place, log)
  const queue = await openQueue(database, log)
  await restoreBackup(database.db, queue, released(`${prefix}school/school.backup`))
  await edit?.(database.db, expected)
  await queue.boss.stop({ graceful: false })
  await database.close()

  /** Takes the steps of `faultline serve` that come before `finishUpgrades`, and closes the school after `work`. */
  async function start(work: (test: TestSchool) => Promise<void>): Promise<void> {
    const test = new TestSchool()
    // What an upgrade adds to the history has to be later than what is there.
    test.time = expected.stoppedAt + 1
    test.school = await openSchool(place, { course: await readSchoolCourse(dir), log, now: () => test.time })
    test.app = createApp(test.school, expected.origin, ROUTES)
    try {
      await takeUpCourse(test.school)
      test.time = expected.stoppedAt
      await work(test)
    } finally {
      await test.school.close()
    }
  }
  return {
    ...expected,
    start,
    people: releasedJson<Record<string, Person>>(`${prefix}school/test-only-credentials.json`),
  }
}

/** Returns what it says. */
async function finish(school: School): Promise<string> {
  let said = ''
  await finishUpgrades(school, (text) => (said += text))
  return said.trim()
}

/** Release 0.1 let an extension shorten the deadline, so it gave the first learner nothing for this lesson. */
async function addShortExtension(db: Db, { inClass, stoppedAt }: Expected): Promise<void> {
  const [id, lesson] = [inClass.split('/').at(-1), '01-rest-apis/01-first-endpoint']
  await sql`delete from policies where lesson = ${lesson}`.execute(db)
  await sql`insert into policies (class_id, lesson, due, late, penalty_per_day)
    values (${id}, ${lesson}, ${new Date(stoppedAt + DAY)}, 0, 0)`.execute(db)
  await sql`insert into decisions (class_id, user_id, lesson, extension)
    select ${id}, id, ${lesson}, ${new Date(stoppedAt - 30 * DAY)} from users where name = 'Learner One'`.execute(db)
}

describe.each([
  ['the embedded database', false],
  ['a server (needs PostgreSQL)', true],
])('on %s', (_name, onPostgres) => {
  it.skipIf(onPostgres && whyNoPostgres())('[SC61] an interrupted upgrade from 0.1 is finished once', async () => {
    const { start, people, inClass } = await restore('', onPostgres, addShortExtension)
    const correctionsIn = async (test: TestSchool) =>
      (await test.json<HistoryEntry[]>(people['owner']!, 'GET', `${inClass}/history`)).filter(
        ({ kind }) => kind === 'correction',
      )

    await start(async (test) => {
      // This makes the upgrade's last statement fail.
      await sql`alter table decisions add constraint stop check (points_max is null)`.execute(test.school.db)
      await expect(finish(test.school)).rejects.toThrow('stop')
      expect(await correctionsIn(test)).toEqual([])
      await sql`alter table decisions drop constraint stop`.execute(test.school.db)
    })
    await start(async (test) => {
      const [nothing, report] = (await Promise.all([finish(test.school), finish(test.school)])).sort()
      expect(nothing).toBe('')
      expect(report).toMatch(
        /corrects 1 grade:\n.*Learner One, .*: from 0 of 11 to 11 of 11. An extension had shortened/,
      )
    })
    await start(async (test) => {
      expect(await finish(test.school)).toBe('')
      expect(await correctionsIn(test)).toHaveLength(1)
    })
  })
})

it.skipIf(whyNoPostgres()).each([
  ['0.1.0', '', since01],
  ['1.0.0', '1.0/', since10],
  ['1.1.0', '1.1/', since11],
])(
  '[SC59] [SC67] the backup of release %s opens on a server (needs PostgreSQL)',
  async (_release, prefix, announced) => {
    const { start, ...recorded } = await restore(prefix, true)
    await start(async (test) => {
      expect(await finish(test.school)).toBe('')
      await expectSameResponses(test, recorded, announced)
    })
  },
)
