import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import { request } from 'node:http'
import path from 'node:path'
import { sql } from 'kysely'
import { afterAll, afterEach, expect, it, vi } from 'vitest'
import { openDatabase } from '../../src/school/database/open.ts'
import { LIMITS } from '../../src/school/limits.ts'
import { createLog } from '../../src/school/ops/log.ts'
import { claimCourse, courseDigest, isServed } from '../../src/school/ops/served-course.ts'
import { readSchoolCourse } from '../../src/school/school.ts'
import { listen, type ServerOptions } from '../../src/school/server.ts'
import { startGrading } from '../../src/school/submissions/grading.ts'
import { requeueOrphans } from '../../src/school/submissions/orphans.ts'
import type { Files } from '../../src/contract/files.ts'
import type { LessonStanding, Submission } from '../../src/contract/school.ts'
import { folder } from '../cli/faultline.ts'
import { LESSON, useSchool } from './fixture.ts'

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
  const flush = vi.spyOn(fs, 'fsyncSync')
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
