import { sql } from 'kysely'
import { pino } from 'pino'
import { afterAll, expect, it } from 'vitest'
import { openDatabase } from '../../src/school/database/open.ts'

const { db, close } = await openDatabase({}, pino({ level: 'silent' }))
afterAll(close)

const countPrepared = async () =>
  (await sql<{ count: number }>`select count(*)::integer from pg_prepared_statements`.execute(db)).rows[0]!.count

it('[SC60] a prepared statement survives an error and a change of its table', async () => {
  await sql`create table seats (number integer primary key)`.execute(db)
  const add = (number: number) => sql`insert into seats values (${number})`.execute(db)
  const read = async () => (await sql`select * from seats where number > ${1}`.execute(db)).rows
  await add(1)
  await expect(add(1)).rejects.toMatchObject({ code: '23505' })
  await expect(sql`select ${1} from nowhere`.execute(db)).rejects.toMatchObject({ code: '42P01' })
  await add(2)
  expect([await read(), await countPrepared()]).toEqual([[{ number: 2 }], 2])
  await sql`alter table seats add holder text`.execute(db)
  expect(await read()).toEqual([{ number: 2, holder: null }])
})

it('[SC60] only the latest statements stay prepared', async () => {
  for (let i = 0; i < 250; i++)
    expect((await sql`select ${sql.lit(i)} + ${1}::integer as sum`.execute(db)).rows).toEqual([{ sum: i + 1 }])
  expect(await countPrepared()).toBe(200)
})
