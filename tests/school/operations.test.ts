import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import { request } from 'node:http'
import path from 'node:path'
import { sql } from 'kysely'
import { afterAll, afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { ownerLink } from '../../src/school/classes/invitations.ts'
import { migrate } from '../../src/school/database/migrate.ts'
import { openDatabase } from '../../src/school/database/open.ts'
import { LIMITS, MINUTE } from '../../src/school/limits.ts'
import { withProgressHeartbeat } from '../../src/school/ops/health.ts'
import { createLog } from '../../src/school/ops/log.ts'
import { claimCourse, courseDigest, isServed } from '../../src/school/ops/served-course.ts'
import { readSchoolCourse } from '../../src/school/school.ts'
import { listen, type ServerOptions } from '../../src/school/server.ts'
import { startGrading } from '../../src/school/submissions/grading.ts'
import { requeueOrphans } from '../../src/school/submissions/orphans.ts'
import type { Files } from '../../src/contract/files.ts'
import type { LessonStanding, Submission } from '../../src/contract/school.ts'
import { folder } from '../cli/faultline.ts'
import { LESSON, ORIGIN, useSchool } from './fixture.ts'

vi.setConfig({ testTimeout: 120_000 })

const test = useSchool()
const temp = folder({ 'data/secret': 'a key', 'withheld/grading.yaml': 'seeds: [77]\n' })
afterAll(() => temp.remove())
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const lesson = () => test.school.course.lessons.get(LESSON)!.lesson
const serve = (options: Partial<ServerOptions> = {}) =>
  listen(test.school, { host: '127.0.0.1', port: 0, site: [], ...options })

async function handIn(files: Files = lesson().start) {
  const [id, inClass] = [randomUUID(), await test.addClass()]
  const learner = await test.addPerson('learner', inClass)
  const address = `/api/classes/${inClass}/submissions/${id}`
  await test.json(learner, 'PUT', address, { lesson: LESSON, files })
  return {
    id,
    result: async () => (await test.json<Submission>(learner, 'GET', address)).result,
    standings: () => test.json<LessonStanding[]>(learner, 'GET', `/api/classes/${inClass}/standings`),
  }
}

async function gradeAll(): Promise<void> {
  const waiting = () => test.school.db.selectFrom('submissions').select('id').where('key', 'is', null).execute()
  const stop = await startGrading(test.school, { jobs: 1, seconds: 300 })
  await expect.poll(waiting, { timeout: 110_000 }).toEqual([])
  await stop()
}

it('[SC55] reports its health to anybody, and its metrics only on their own port', async () => {
  await handIn()
  test.time += 90_000
  const server = await serve({ metricsPort: 0 })
  expect(await (await fetch(`${server.origin}/healthz`)).json()).toEqual({ status: 'ok' })
  expect((await fetch(`${server.origin}/metrics`)).status).toBe(404)
  const metrics = await (await fetch(`http://127.0.0.1:${server.metricsPort}/metrics`)).text()
  await server.close()
  expect(metrics).toContain('faultline_submissions_waiting 1\n')
  expect(metrics).toContain('faultline_longest_wait_seconds 90\n')
  expect(metrics).toContain('duration_seconds_count{method="GET",route="/healthz",status="200"} 1\n')
})

async function probes(): Promise<number[]> {
  test.time += 1000
  return [(await test.send(null, 'GET', '/healthz')).status, (await test.send(null, 'GET', '/readyz')).status]
}
const forgetProgress = () => sql`update health set graded_at = now() - interval '121 seconds'`.execute(test.school.db)

it('[SC55] is unhealthy, but ready, while submissions wait and no grader makes progress', async () => {
  await handIn()
  test.time += 60 * MINUTE
  expect(await probes()).toEqual([503, 200])
  expect(await (await test.send(null, 'GET', '/healthz')).text()).toContain('Check the workers')
  await gradeAll()
  // This one is as old, but the queue has just moved.
  await handIn()
  test.time += 60 * MINUTE
  expect(await probes()).toEqual([200, 200])
  await forgetProgress()
  expect(await probes()).toEqual([503, 200])
})

it('[SC55] a grader makes progress for as long as its checks may take, and none by failing', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  await handIn()
  test.time += 60 * MINUTE
  const { promise, reject } = Promise.withResolvers<void>()
  const graded = withProgressHeartbeat(test.school, 60, () => promise)
  for (const status of [200, 200, 503]) {
    await forgetProgress()
    await vi.advanceTimersByTimeAsync(30_000)
    expect(await probes()).toEqual([status, 200])
  }
  reject(new Error('the grader failed'))
  await expect(graded).rejects.toThrow('the grader failed')
  expect(await probes()).toEqual([503, 200])
})

it('[SC55] writes once a second, however many ask for its health', async () => {
  const version = async () => (await sql`select xmin::text from health`.execute(test.school.db)).rows
  await probes()
  const first = await version()
  await Promise.all(Array.from({ length: 20 }, () => test.send(null, 'GET', '/healthz')))
  expect(await version()).toEqual(first)
  await probes()
  expect(await version()).not.toEqual(first)
})

it('[SC69] the owner’s link of any server works, and ends those of the others', async () => {
  const links = [await ownerLink(test.school, ORIGIN, true), await ownerLink(test.school, ORIGIN, true)]
  const statuses = []
  for (const link of links) {
    const code = link!.split('/').at(-1)
    statuses.push(
      (await test.send(await test.addPerson('learner'), 'POST', '/api/invitations/accept', { code })).status,
    )
  }
  expect(statuses).toEqual([200, 410])
})

it('[SC67] refuses a database that a newer version has upgraded', async () => {
  const upgraded = test.school.db.transaction().execute(async (db) => {
    await sql`insert into kysely_migration values ('999-later', '')`.execute(db)
    await migrate(db)
  })
  await expect(upgraded).rejects.toThrow('a newer Faultline')
})

it('[SC58] grades a submission whose job is lost, and returns one whose job is exhausted', async () => {
  const { db, queue } = test.school
  const [lost, exhausted, waiting] = [await handIn(), await handIn(), await handIn()]
  await sql`delete from pgboss.job where data->>'submission' = ${lost.id}`.execute(db)
  await sql`update pgboss.job set state = 'failed' where data->>'submission' = ${exhausted.id}`.execute(db)
  await requeueOrphans(test.school)
  await requeueOrphans(test.school)
  for (const { id } of [lost, waiting])
    expect(await queue.boss.findJobs('grade', { data: { submission: id } })).toHaveLength(1)
  expect(await exhausted.result()).toMatchObject({
    isUngraded: true,
    problem: expect.stringContaining('hand in again'),
  })
  expect(await exhausted.standings()).toMatchObject([{ attempts: 0 }])
  await gradeAll()
  expect(await lost.result()).toMatchObject({ isUngraded: false, pointsMax: lesson().points })
})

it('[SC3] keeps a learner’s code from DATABASE_URL and the data folder', async () => {
  vi.stubEnv('DATABASE_URL', 'postgres://school:sesame@database.example/school')
  const data = JSON.stringify(path.join(temp.dir, 'data'))
  const main = `import os
seen = []
for attempt in (
    lambda: os.environ["DATABASE_URL"],
    lambda: __import__("js").process.env.DATABASE_URL,
    lambda: os.listdir(${data}),
    lambda: open(${data} + "/secret").read(),
    lambda: open(${data} + "/planted", "w").write("x"),
):
    try:
        seen.append(attempt())
    except Exception:
        seen.append("no")
raise RuntimeError(f"reached {seen}")
`
  const { result } = await handIn({ ...lesson().start, 'orders/main.py': main })
  await gradeAll()
  expect((await result())!.problem).toContain("reached ['no', 'no', 'no', 'no', 'no']")
  expect(fs.readdirSync(path.join(temp.dir, 'data'))).toEqual(['secret'])
})

it('[SC52] lets another course in only after the last has expired', async () => {
  const { db, course } = test.school
  const own = courseDigest(course)
  const other = courseDigest(await readSchoolCourse(course.folder, path.join(temp.dir, 'withheld')))
  expect(await claimCourse(db, own)).toBe(true)
  expect([await claimCourse(db, own), await claimCourse(db, other)]).toEqual([true, false])
  expect([await isServed(db, own), await isServed(db, other)]).toEqual([true, false])
  await sql`update served_course set seen_at = now() - interval '16 seconds'`.execute(db)
  expect([await claimCourse(db, other), await isServed(db, own)]).toEqual([true, false])
  expect(await claimCourse(db, own, true)).toBe(true)
})

it.each([
  [undefined, 429],
  [1, 200],
])('[SC56] with --trust-proxy %s, the neighbour of a busy client gets %s', async (trustProxy, status) => {
  test.time += MINUTE
  const server = await serve({ trustProxy })
  const from = async (forwarded: string) => {
    const response = await fetch(`${server.origin}/healthz`, { headers: { 'x-forwarded-for': forwarded } })
    await response.text()
    return response.status
  }
  // The client writes the first entry itself.
  for (let i = 0; i < LIMITS.requestsOfAddress; i++) await from(`made-up-${i}, 192.0.2.1`)
  expect([await from('made-up, 192.0.2.1'), await from('192.0.2.2')]).toEqual([429, status])
  await server.close()
})

it('[SC57] finishes a request that has begun before it stops', async () => {
  const [server, owner] = [await serve(), await test.addPerson('owner')]
  const headers = { authorization: `Bearer ${owner.token}`, expect: '100-continue' }
  const begun = request(`${server.origin}/api/classes`, { method: 'POST', headers })
  await once(begun, 'continue')
  const closed = server.close()
  const [response] = await once(begun.end('{"name": "Late"}'), 'response')
  expect(response.resume().statusCode).toBe(200)
  await closed
})

it('[SC51] [SC54] recovers from half a first start, and flushes each commit', async () => {
  const place = path.join(temp.dir, 'database')
  fs.mkdirSync(`${place}.next`)
  fs.writeFileSync(`${place}.next/PG_VERSION`, '')
  const database = await openDatabase({ folder: place }, test.school.log)
  await sql`create table notes (text text)`.execute(database.db)
  const flush = vi.spyOn(fs, 'fdatasyncSync')
  await sql`insert into notes values ('kept')`.execute(database.db)
  expect(flush).toHaveBeenCalled()
  await database.close()
})

it.each(['mysql://school:sesame@localhost/school', 'postgres://school:1/sesame@localhost/school', 'sesame'])(
  '[SC53] refuses the DATABASE_URL %s without repeating it',
  async (url) => {
    const { message } = (await openDatabase({ url }, test.school.log).catch((error: unknown) => error)) as Error
    expect(message).toContain('postgres://USER:PASSWORD@HOST')
    expect(message).not.toContain('sesame')
  },
)

it('[SC53] logs an error without what is attached to it', () => {
  let line = ''
  const err = Object.assign(new Error('it was lost'), { client: { password: 'sesame' } })
  createLog({ write: (text) => (line = text) }).warn({ err }, 'trouble')
  expect(JSON.parse(line)).toMatchObject({ level: 'warn', msg: 'trouble', err: { message: 'it was lost' } })
  expect(line).not.toContain('sesame')
})
