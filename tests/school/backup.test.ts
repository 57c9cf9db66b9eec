import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { sql } from 'kysely'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { DEFAULT_TERMS, toDefenceId } from '../../src/contract/school-defences.ts'
import { backUpDaily } from '../../src/school/backup/automatic.ts'
import { repeatDeletions, saveDeletions } from '../../src/school/backup/deletions.ts'
import { restoreBackup } from '../../src/school/backup/restore.ts'
import { listSchoolTables } from '../../src/school/backup/schema.ts'
import { writeBackup } from '../../src/school/backup/write.ts'
import { migrate } from '../../src/school/database/migrate.ts'
import { openDatabase, type DatabaseLocation } from '../../src/school/database/open.ts'
import type { Db } from '../../src/school/database/tables.ts'
import { DAY } from '../../src/school/limits.ts'
import { openQueue } from '../../src/school/pg-boss.ts'
import { openSchool } from '../../src/school/school.ts'
import { temporaryPostgres, whyNoPostgres } from '../../tools/school/postgres.ts'
import { folder } from '../cli/faultline.ts'
import { LESSON, useSchool } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'
import { cloneDatabase } from './template.ts'

vi.setConfig({ testTimeout: 120_000 })

const test = useSchool()
const temp = folder({})
const at = (name: string): string => path.join(temp.dir, name)
afterAll(() => temp.remove())

beforeAll(async () => {
  const inClass = await test.addClass('Line\u2028and "quote"')
  // More than fit into one part of the backup.
  for (let i = 0; i < 60; i++) await test.addPerson('learner', inClass)
  const learner = await test.addPerson('learner', inClass)
  const files = { 'orders/main.py': 'NUL \0, \\ and 🐍\n' }
  const work_id = randomUUID()
  await test.json(learner, 'PUT', `/api/classes/${inClass}/submissions/${work_id}`, { lesson: LESSON, files })
  const defence = { class_id: inClass, lesson: toDefenceId(LESSON) }
  await test.school.db
    .insertInto('defences')
    .values({ ...defence, ...DEFAULT_TERMS })
    .execute()
  await test.school.db
    .insertInto('defence_sittings')
    .values({ ...defence, user_id: learner.id, work_id, basis_hash: '', seed: 'a' })
    .execute()
  await test.school.db
    .updateTable('defence_sittings')
    .set({ answers: JSON.stringify([{ kind: 'tests', source: '\0' }]) })
    .execute()
  const passkey = { id: 'a', user_id: learner.id, public_key: new Uint8Array([0, 255]), counter: 0.1 }
  await test.school.db
    .insertInto('passkeys')
    .values({ ...passkey, created_at: new Date(test.time) })
    .execute()
  await writeBackup(test.school.db, at('first'))
})

async function contentsOf(db: Db): Promise<Record<string, string[]>> {
  const all: Record<string, string[]> = {}
  const read = async (query: ReturnType<typeof sql>) =>
    (await query.execute(db)).rows
      .map((row) =>
        JSON.stringify(row, (_, value) => (value instanceof Uint8Array ? Buffer.from(value).toJSON() : value)),
      )
      .sort()
  for (const { name } of await listSchoolTables(db)) all[name] = await read(sql`select * from ${sql.id(name)}`)
  return { ...all, jobs: await read(sql`select name, data, priority, group_id from pgboss.job`) }
}

const emptyDatabase = () => cloneDatabase(at(randomUUID()), 'empty')

async function inEmpty(
  place: DatabaseLocation,
  use: (db: Db, restore: (name: string) => Promise<void>) => Promise<void>,
) {
  const database = await openDatabase(place, test.school.log)
  const queue = await openQueue(database, test.school.log)
  try {
    await use(database.db, (name) => restoreBackup(database.db, queue, at(name)))
  } finally {
    await queue.boss.stop({ graceful: false })
    await database.close()
  }
}

it('[SC59] restores every row and waiting job, and nothing from a file that is not whole', async () => {
  fs.writeFileSync(at('short'), fs.readFileSync(at('first')).subarray(0, -4))
  fs.writeFileSync(at('text'), 'Hello')
  fs.writeFileSync(at('newer'), gzipSync('{"faultlineBackup": 1, "migration": "999-later"}\n'))
  const original = await contentsOf(test.school.db)
  expect([original['users']!.length, original['jobs']!.length]).toEqual([61, 1])
  await inEmpty(await emptyDatabase(), async (db, restore) => {
    await expect(restore('short')).rejects.toThrow('not a complete backup')
    await expect(restore('text')).rejects.toThrow('not a complete backup')
    await expect(restore('newer')).rejects.toThrow('a newer Faultline')
    await restore('first')
    await expect(restore('first')).rejects.toThrow('not empty')
    expect(await contentsOf(db)).toEqual(original)
  })
})

it('[SC59] restores the backup of an earlier version, which can then be upgraded', async () => {
  await inEmpty(await emptyDatabase(), async (db) => {
    await migrate(db, '001-accounts-and-grades')
    await db
      .insertInto('classes')
      .values({ name: 'Earlier', created_at: new Date(test.time) })
      .execute()
    await writeBackup(db, at('earlier'))
  })
  await inEmpty(await emptyDatabase(), async (db, restore) => {
    await restore('earlier')
    await migrate(db)
    expect(await db.selectFrom('classes').select('name').execute()).toEqual([{ name: 'Earlier' }])
  })
})

it.skipIf(whyNoPostgres())('[SC59] moves a school to PostgreSQL and back (needs PostgreSQL)', async () => {
  const postgres = await temporaryPostgres()
  await inEmpty({ url: postgres.url }, async (db, restore) => {
    await restore('first')
    await writeBackup(db, at('second'))
  }).finally(() => postgres.end())
  await inEmpty(await emptyDatabase(), async (db, restore) => {
    await restore('second')
    expect(await contentsOf(db)).toEqual(await contentsOf(test.school.db))
  })
})

it('[SC59] keeps one backup a day for a week, and other files', async () => {
  fs.mkdirSync(at('daily'))
  fs.writeFileSync(at('daily/mine.backup'), '')
  for (let i = 0; i < 18; i++, test.time += DAY / 2) await backUpDaily(test.school, at('daily'))
  const days = [3, 4, 5, 6, 7, 8, 9].map((day) => `school-2027-01-0${day}.backup`)
  expect(fs.readdirSync(at('daily')).sort()).toEqual(['mine.backup', ...days])
})

it('[SC139] a restored school deletes again the accounts that were deleted after its backup', async () => {
  const { id, learner: erased } = await smallClass(test, 'Erased')
  const join = (name: string) => test.addPerson('learner', id, name)
  const [kept, idle, returned, owner] = [
    await join('Kept'),
    await join('Idle'),
    await join('Returned'),
    await test.addPerson('owner'),
  ]
  for (const who of [erased, kept, returned]) await addGraded(test, id, who)
  await test.json(returned, 'POST', '/api/account/deletion', { name: 'Returned' })
  await test.school.db.updateTable('users').set({ deleted_at: null }).where('id', '=', returned.id).execute()
  await writeBackup(test.school.db, at('kept/school.backup'))
  for (const [name, who] of Object.entries({ Erased: erased, Kept: kept, Idle: idle }))
    await test.json(who, 'POST', '/api/account/deletion', { name })
  test.time++
  await test.json(owner, 'DELETE', `/api/deleted-accounts/${erased.id}`)
  await saveDeletions(test.school, at('kept'))

  const place = await emptyDatabase()
  await inEmpty(place, (_, restore) => restore('kept/school.backup'))
  const school = await openSchool(place, test.school)
  onTestFinished(() => school.close())
  expect([await repeatDeletions(school), await repeatDeletions(school)]).toEqual([4, 0])
  const left = school.db.selectFrom('users').select(['name', 'deleted_at']).orderBy('name')
  expect(await left.where('id', 'in', [erased.id, kept.id, idle.id, returned.id]).execute()).toEqual([
    { name: 'Kept', deleted_at: expect.any(Date) },
    { name: 'Returned', deleted_at: null },
  ])
})
