import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { sql } from 'kysely'
import { Client } from 'pg'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Submission } from '../../src/contract/school.ts'
import { isUpToDate, migrate } from '../../src/school/database/migrate.ts'
import { openDatabase, type DatabaseLocation } from '../../src/school/database/open.ts'
import { createApp } from '../../src/school/http/app.ts'
import { createLog } from '../../src/school/ops/log.ts'
import { startPeriodicTask } from '../../src/school/ops/periodic-task.ts'
import { claimCourse, courseDigest } from '../../src/school/ops/served-course.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { openSchool, readSchoolCourse } from '../../src/school/school.ts'
import type { SchoolCourse } from '../../src/school/course/school-course.ts'
import { startGrading } from '../../src/school/submissions/grading.ts'
import { temporaryPostgres, whyNoPostgres, type TemporaryPostgres } from '../../tools/school/postgres.ts'
import { folder } from '../cli/faultline.ts'
import { LESSON, ORIGIN, TestSchool } from './fixture.ts'
import { hasPgBouncer, pgBouncerTo, proxyTo } from './network.ts'
import { cloneDatabase } from './template.ts'

vi.setConfig({ testTimeout: 120_000 })
const SLOWLY = { timeout: 90_000, interval: 200 }

const temp = folder({
  'lessons/course.yaml': `title: A course\nparts:\n  - {title: First, lessons: [faultline/${LESSON}]}\n`,
})
let course: SchoolCourse
let logged = ''
const log = createLog({ write: (line) => (logged += line) })
beforeAll(async () => void (course = await readSchoolCourse(temp.dir)))
afterEach(() => {
  vi.restoreAllMocks()
  logged = ''
})
afterAll(() => temp.remove())

async function schoolAt(place: DatabaseLocation) {
  const test = new TestSchool()
  test.school = await openSchool(place, { course, log, now: () => test.time })
  test.app = createApp(test.school, ORIGIN, ROUTES)
  onTestFinished(() => test.school.close())
  const inClass = await test.addClass()
  const learner = await test.addPerson('learner', inClass)
  const addressOf = (id: string): string => `/api/classes/${inClass}/submissions/${id}`
  const work = { lesson: LESSON, files: course.lessons.get(LESSON)!.lesson.start }
  return {
    ...test.school,
    handIn: async (id: string) => (await test.send(learner, 'PUT', addressOf(id), work)).status,
    resultOf: async (id: string) => (await test.json<Submission>(learner, 'GET', addressOf(id))).result,
    /** A second after the last request. A monitor has no account. */
    async statusOf(address: string) {
      test.time += 1000
      return (await test.send(address.startsWith('/api/') ? learner : null, 'GET', address)).status
    },
    grade: async () => onTestFinished(await startGrading(test.school, { jobs: 1, seconds: 300 })),
  }
}

describe('the embedded database', () => {
  const fail = (call: 'writeSync' | 'fdatasyncSync', code: string) =>
    vi.spyOn(fs, call).mockImplementation(() => {
      throw Object.assign(new Error(code), { code })
    })
  const place = { folder: path.join(temp.dir, 'database') }
  beforeAll(async () => void (await cloneDatabase(place.folder)))

  it('[SC65] [SC55] says that the disk is full, signs nobody out, and goes on once there is room', async () => {
    const school = await schoolAt(place)
    const [before, during] = [randomUUID(), randomUUID()]
    expect(await school.handIn(before)).toBe(200)

    vi.spyOn(fs, 'statfsSync').mockReturnValue({ ...fs.statfsSync(temp.dir), bavail: 0 })
    fail('writeSync', 'ENOSPC')
    await expect(sql`checkpoint`.execute(school.db)).rejects.toThrow('No space left on device')
    expect([await school.handIn(during), await school.statusOf('/api/account')]).toEqual([500, 500])
    expect([await school.statusOf('/healthz'), await school.statusOf('/readyz')]).toEqual([503, 503])
    await expect(claimCourse(school.db, 'own', true)).rejects.toThrow('No space left on device')
    await expect(school.db.transaction().execute((db) => sql`select`.execute(db))).rejects.toThrow('32 MiB free')
    expect(logged).toContain('No space left on device')

    vi.restoreAllMocks()
    expect([await school.statusOf('/healthz'), await school.handIn(during)]).toEqual([200, 200])
    await school.grade()
    for (const id of [before, during]) await expect.poll(() => school.resultOf(id), SLOWLY).not.toBeNull()
  })

  it('[SC54] [SC60] writes that wait for each other share a flush, and none is acknowledged without it', async () => {
    const { db } = await schoolAt(place)
    await sql`create table notes (number integer)`.execute(db)
    const writeAll = () => Array.from({ length: 20 }, (_, i) => sql`insert into notes values (${i})`.execute(db))
    const flush = vi.spyOn(fs, 'fdatasyncSync')
    const flushesBefore = await Promise.all(writeAll().map((one) => one.then(() => flush.mock.calls.length)))
    expect(Math.min(...flushesBefore)).toBeGreaterThan(0)
    expect(Math.max(...flushesBefore)).toBeLessThan(10)

    fail('fdatasyncSync', 'EIO')
    expect(new Set((await Promise.allSettled(writeAll())).map(({ status }) => status))).toEqual(new Set(['rejected']))
  })

  it('[SC65] [SC54] acknowledges nothing that it could not flush, and outlives a start that fails too', async () => {
    const school = await schoolAt(place)
    fail('fdatasyncSync', 'EIO')
    expect([await school.handIn(randomUUID()), await school.statusOf('/api/account')]).toEqual([500, 500])
    expect(logged).toMatch(/could not fsync.*I\/O error/)
    vi.restoreAllMocks()
    await expect.poll(() => school.statusOf('/healthz'), SLOWLY).toBe(200)
    expect(await school.handIn(randomUUID())).toBe(200)

    logged = ''
    await expect(sql`select 1 / 0`.execute(school.db)).rejects.toThrow(/^division by zero/)
    expect(logged).not.toContain('has stopped')
  })
})

describe.skipIf(whyNoPostgres())('on a server (needs PostgreSQL)', () => {
  let postgres: TemporaryPostgres
  let made = 0
  beforeAll(async () => void (postgres = await temporaryPostgres()), 60_000)
  afterAll(() => postgres.end())

  async function connect(url: string): Promise<Client> {
    const client = new Client(url)
    await client.connect()
    onTestFinished(() => client.end())
    return client
  }

  async function newDatabase(): Promise<string> {
    const name = `school${++made}`
    await (await connect(postgres.url)).query(`create database ${name}`)
    return postgres.url.replace(/school$/, name)
  }

  it('[SC66] grading and periodic tasks resume after a silent failover, and its locks are released', async () => {
    const proxy = await proxyTo(await newDatabase())
    const school = await schoolAt({ url: proxy.url, silenceMs: 200 })
    let turns = 0
    onTestFinished(
      startPeriodicTask(50, log, 'a chore', () => claimCourse(school.db, courseDigest(course)).then(() => turns++)),
    )
    await school.grade()

    // Handing in needs this lock.
    const interrupted = school.db.transaction().execute(async (db) => {
      await db.selectFrom('users').select('id').forUpdate().execute()
      proxy.silence()
      await sql`select`.execute(db)
    })
    await expect(interrupted).rejects.toThrow()
    expect(logged).toContain('stopped responding, perhaps after a failover')
    const [id, earlier] = [randomUUID(), turns]
    await expect.poll(() => school.handIn(id), SLOWLY).toBe(200)
    await expect.poll(() => school.resultOf(id), SLOWLY).toMatchObject({ isUngraded: false })
    await expect.poll(() => turns, SLOWLY).toBeGreaterThan(earlier + 1)
  })

  /** Holds up a migration until the school has asked about it five times. Two misses would end it. */
  async function outwaits(direct: string, url: string): Promise<void> {
    const [proxy, other] = [await proxyTo(url), await connect(direct)]
    const { db, close } = await openDatabase({ url: proxy.url, silenceMs: 100 }, log)
    onTestFinished(close)
    await migrate(db, '006-operations')
    await other.query('begin; lock table submissions')
    const [connections, migrated] = [proxy.connections(), migrate(db)]
    await Promise.race([migrated, vi.waitUntil(() => proxy.connections() >= connections + 5, SLOWLY)])
    await other.query('commit')
    await migrated
    expect(await isUpToDate(db)).toBe(true)
  }

  it('[SC66] waits for a statement for as long as the database is at work on it', async () => {
    const url = await newDatabase()
    await outwaits(url, url)
  })

  it('[SC55] is unhealthy if its database has become read-only', async () => {
    const url = await newDatabase()
    const [school, other] = [await schoolAt({ url }), await connect(url)]
    await other.query('alter system set default_transaction_read_only = on')
    onTestFinished(async () => {
      await other.query('alter system reset default_transaction_read_only')
      await other.query('select pg_reload_conf()')
    })
    await other.query('select pg_reload_conf()')
    await expect.poll(() => school.statusOf('/healthz'), SLOWLY).toBe(503)
    expect([await school.statusOf('/api/account'), logged]).toEqual([200, expect.stringContaining('read-only')])
  })

  describe.skipIf(!hasPgBouncer)('behind a pooler (needs PgBouncer and OpenSSL)', () => {
    it('[SC67] four first starts at once all succeed, leave no lock behind, and grade', async () => {
      const direct = await newDatabase()
      const { url } = await pgBouncerTo(direct)
      const [school] = await Promise.all([schoolAt({ url }), schoolAt({ url }), schoolAt({ url }), schoolAt({ url })])
      const other = await connect(direct)
      await expect
        .poll(async () => (await other.query("select from pg_locks where locktype = 'advisory'")).rowCount, SLOWLY)
        .toBe(0)
      const id = randomUUID()
      expect(await school.handIn(id)).toBe(200)
      await (await schoolAt({ url })).grade()
      await expect.poll(() => school.resultOf(id), SLOWLY).toMatchObject({ isUngraded: false })
    })

    it('[SC66] waits for a long statement there too', async () => {
      const direct = await newDatabase()
      await outwaits(direct, (await pgBouncerTo(direct)).url)
    })

    it('[SC53] says how to trust a provider’s certificate, and that works', async () => {
      const { url, authority } = await pgBouncerTo(postgres.url)
      const open = (query: string) => openDatabase({ url: `${url.replace('127.0.0.1', 'localhost')}?${query}` }, log)
      await expect(open('sslmode=require')).rejects.toThrow('?sslmode=verify-full&sslrootcert=FILE')
      await expect(open(`sslmode=verify-full&sslrootcert=${authority}.lost`)).rejects.toThrow('Check the files')
      await (await open(`sslmode=verify-full&sslrootcert=${authority}`)).close()
    })
  })
})
