import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { sql } from 'kysely'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import type { Submission } from '../../src/contract/school.ts'
import { buildPageForAnyCourse } from '../../tools/build.ts'
import { BUNDLE } from '../../tools/grading/run.ts'
import { migrate } from '../../src/school/database/migrate.ts'
import { openDatabase } from '../../src/school/database/open.ts'
import { createLog } from '../../src/school/ops/log.ts'
import { openQueue } from '../../src/school/pg-boss.ts'
import { addClass, type MadeUpClass } from '../../tools/school/learners.ts'
import { temporaryPostgres, whyNoPostgres } from '../../tools/school/postgres.ts'
import { SchoolProcess } from '../../tools/school/process.ts'
import { folder } from '../cli/faultline.ts'
import { released, releasedJson } from '../surface/released/files.ts'
import { LESSON } from './fixture.ts'
import { cloneDatabase } from './template.ts'

vi.setConfig({ testTimeout: 300_000 })

const temp = folder({
  'lessons/course.yaml': `title: A course\nparts:\n  - {title: First, lessons: [faultline/${LESSON}]}\n`,
  'other/grading.yaml': 'seeds: [77]\n',
})
const at = (name: string): string => path.join(temp.dir, name)
// This also bundles the command.
beforeAll(buildPageForAnyCourse, 600_000)
afterAll(() => temp.remove())

function faultline(line: string, DATABASE_URL = ''): SchoolProcess {
  const started = new SchoolProcess(BUNDLE, line.split(' '), temp.dir, { DATABASE_URL })
  onTestFinished(async () => void (await started.stop('SIGKILL')))
  return started
}

/** Hands in, and returns a function that asks a server for the result. */
async function handIn(origin: string, { id, tokens }: MadeUpClass) {
  const address = `/api/classes/${id}/submissions/${randomUUID()}`
  const headers = { authorization: `Bearer ${tokens[0]}` }
  const body = JSON.stringify({ lesson: LESSON, files: { 'orders/main.py': `# ${address}` } })
  expect((await fetch(origin + address, { method: 'PUT', headers, body })).status).toBe(200)
  return async (from: string) => ((await (await fetch(from + address, { headers })).json()) as Submission).result
}

const GRADED = { isUngraded: false }
const SLOWLY = { timeout: 120_000, interval: 500 }

it('[SC50] [SC51] [SC57] [SC59] a school has its folder to itself, and survives a kill and a restore', async () => {
  const made = await addClass(await cloneDatabase(at('data/database')), 1)
  const serve = 'serve . --data data --port 0 --jobs 1'
  const first = faultline(serve)
  const origin = await first.origin()
  expect(await (await fetch(origin)).text()).toContain('faultline-school')
  expect(first.output).not.toContain('Warning')
  expect(first.output).toContain('What it cannot hide')
  for (const refused of [faultline(serve), faultline('backup early --data data')])
    expect([await refused.ended, refused.output]).toEqual([2, expect.stringContaining('another Faultline is using')])
  const built = fs.statSync(at('data/site/index.html')).mtimeMs
  const resultAt = await handIn(origin, made)

  void first.stop('SIGKILL')
  fs.writeFileSync(at('not-a-folder'), '')
  const second = faultline(`${serve} --backups not-a-folder`)
  const again = await second.origin()
  expect(second.output).toContain('warning: cannot write a backup to not-a-folder')
  expect(fs.statSync(at('data/site/index.html')).mtimeMs).toBe(built)
  await expect.poll(() => resultAt(again), SLOWLY).toMatchObject(GRADED)
  expect(await second.stop()).toBe(0)

  for (const line of ['backup saved --data data', 'restore saved --data restored']) {
    const command = faultline(line)
    expect(await command.ended, command.output).toBe(0)
  }
  const restored = faultline('serve . --data restored --port 0 --jobs 1 --backups daily')
  expect(await resultAt(await restored.origin())).toMatchObject(GRADED)
  for (const backups of ['daily', 'data/backups']) expect(fs.readdirSync(at(backups))[0]).toMatch(/^school-.*backup$/)
})

it('[SC8] a dry run says what another course would do, and changes nothing', async () => {
  const mistyped = faultline('serve . --data nowhere --dry-run')
  expect([await mistyped.ended, mistyped.output]).toEqual([2, expect.stringContaining('nowhere contains no school')])
  expect(fs.existsSync(at('nowhere'))).toBe(false)

  const made = await addClass(await cloneDatabase(at('tried/database')), 1)
  const served = faultline('serve . --data tried --port 0 --jobs 1')
  const origin = await served.origin()
  const resultAt = await handIn(origin, made)
  await expect.poll(() => resultAt(origin), SLOWLY).toMatchObject(GRADED)
  await served.stop()
  for (const [flags, said] of [
    ['--withheld other ', 'The checks have changed'],
    ['', 'Nothing has changed'],
  ] as const) {
    const tried = faultline(`serve . --data tried ${flags}--dry-run`)
    expect([await tried.ended, tried.output]).toEqual([0, expect.stringContaining(said)])
  }
})

it('[SC50] says how to name the course if a folder has none', async () => {
  const refused = faultline('serve other --data unused --port 0')
  expect([await refused.ended, refused.output]).toEqual([
    2,
    expect.stringContaining('contains lessons/: faultline serve COURSE.'),
  ])
})

it.skipIf(whyNoPostgres())('[SC52] [SC53] only the server’s course is graded (needs PostgreSQL)', async () => {
  const postgres = await temporaryPostgres()
  onTestFinished(() => postgres.end())
  const { url } = postgres
  const mistyped = faultline('worker .', url.replace('sesame', 'sesame2'))
  expect([await mistyped.ended, mistyped.output]).toEqual([2, expect.stringContaining('password authentication')])
  expect(mistyped.output).not.toContain('sesame')

  const made = await addClass({ url }, 1)
  const server = faultline('serve . --data one --port 0 --jobs 0', url)
  const origin = await server.origin()
  const resultAt = await handIn(origin, made)
  const otherWorker = faultline('worker . --withheld other --jobs 1', url)
  const otherServer = faultline('serve . --withheld other --data two --port 0 --jobs 0', url)
  await otherWorker.says(/grades nothing until they match/)
  await otherServer.says(/is using this database/)
  expect(await resultAt(origin)).toBeNull()

  await server.stop()
  const next = await otherServer.origin()
  await expect.poll(() => resultAt(next), SLOWLY).toMatchObject(GRADED)

  await postgres.crash()
  await expect.poll(async () => (await fetch(`${next}/healthz`)).status, SLOWLY).toBe(200)
  const laterAt = await handIn(next, made)
  await expect.poll(() => laterAt(next), SLOWLY).toMatchObject(GRADED)
  expect([await otherWorker.stop(), await otherServer.stop()]).toEqual([0, 0])
  expect(otherWorker.output + otherServer.output).not.toContain('sesame')
})

it.skipIf(whyNoPostgres())('[SC67] the upgrade waits while release 0.1 runs (needs PostgreSQL)', async () => {
  const postgres = await temporaryPostgres()
  onTestFinished(() => postgres.end())
  const log = createLog()
  const earlier = await openDatabase(postgres, log)
  onTestFinished(() => earlier.close())
  await migrate(earlier.db, '006-operations')
  const { boss } = await openQueue(earlier, log)
  await boss.supervise()

  const worker = faultline('worker . --jobs 1', postgres.url)
  await worker.says(/waits until a server has upgraded it/)
  const server = faultline('serve . --data upgraded --port 0 --jobs 0', postgres.url)
  await server.says(/An earlier version of Faultline uses this database/)
  const migrations = await sql`select max(name) as last from kysely_migration`.execute(earlier.db)
  expect(migrations.rows).toEqual([{ last: '006-operations' }])

  await boss.stop({ graceful: false })
  expect((await fetch(`${await server.origin()}/readyz`)).status).toBe(200)
  await worker.says(/waiting for submissions/)
})

it('[SC61] only the first start of a school of release 0.1 names the lessons that its course has lost', async () => {
  fs.copyFileSync(released('school/school.backup'), at('old.backup'))
  expect(await faultline('restore old.backup --data old').ended).toBe(0)
  for (const isFirst of [true, false]) {
    const server = faultline('serve . --data old --port 0 --jobs 1')
    await server.origin()
    expect(server.output.includes('The course does not have this lesson, so no gradebook shows'), server.output).toBe(
      isFirst,
    )
    expect(await server.stop()).toBe(0)
  }
})

it('[SC137] [SC138] [SC187] a school of release 1.1 is backed up before its upgrade, and changes no grade unasked', async () => {
  const course = folder(releasedJson('1.1/course.json'))
  onTestFinished(course.remove)
  fs.copyFileSync(released('1.1/school/school.backup'), at('released.backup'))
  expect(await faultline('restore released.backup --data released').ended).toBe(0)
  const serve = `serve ${course.dir} --data released --port 0 --jobs 1`
  const listed = expect.stringMatching(/changes \d+ totals?:\n.*without a deadline/)
  const backups = () => fs.readdirSync(at('released/backups')).map((name) => name.replace(/-\d.*/, ''))

  const tried = faultline(`${serve} --dry-run`)
  expect([await tried.ended, tried.output, fs.existsSync(at('released/backups'))]).toEqual([0, listed, false])
  const refused = faultline(serve)
  expect([await refused.ended, refused.output, backups()]).toEqual([2, listed, ['before-upgrade']])
  const [first] = fs.readdirSync(at('released/backups'))
  expect(gunzipSync(fs.readFileSync(at(`released/backups/${first}`))).toString()).toContain(
    '"migration":"018-defences"',
  )

  const agreement = await refused.agreement()
  expect(await tried.agreement()).toBe(agreement)
  const agreed = faultline(`${serve} ${agreement}`)
  await agreed.origin()
  expect([await agreed.stop(), agreed.output]).toEqual([0, listed])
  const again = faultline(serve)
  await again.origin()
  expect(backups().slice(0, 3)).toEqual(['before-change', 'before-upgrade', 'school'])
  await again.stop()

  // The option is still in the command when a lesson's rules change.
  fs.mkdirSync(at('later'))
  fs.writeFileSync(
    at('later/grading.yaml'),
    'lessons: {01-words: {due: 2020-01-01 12:00+00:00, late: 0%, weight: 2}}\n',
  )
  const later = faultline(`${serve} ${agreement} --withheld later`)
  expect(await later.agreement()).not.toBe(agreement)
  expect(await later.ended).toBe(2)
})
