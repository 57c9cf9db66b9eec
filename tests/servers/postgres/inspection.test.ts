import { afterAll, describe, expect, it } from 'vitest'
import type { DatabaseContents, TableChoice } from '../../../src/contract/table-inspection.ts'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { runRequest } from '../../runtime/labs.ts'
import { fresh, replay, Watched } from '../../runtime/watched.ts'

const ODD = 'a "b"; drop table items; --'
const FILES = {
  'compose.yaml': `services:
  db:
    image: postgres:17
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: secret}
    volumes: ["./db:/docker-entrypoint-initdb.d"]
`,
  'db/tables.sql': `CREATE DATABASE stock;
\\c stock
CREATE TABLE items (name text PRIMARY KEY, pieces integer DEFAULT 0);
INSERT INTO items VALUES ('cup', 1), ('pot', NULL);
CREATE TABLE "a ""b""; drop table items; --" ("x""y" text);
INSERT INTO "a ""b""; drop table items; --" SELECT repeat('ü', 2000) FROM generate_series(1, 150);
CREATE VIEW slow AS SELECT pg_sleep(3600)::text;
`,
}
const inStock = (name: string): TableChoice => ({ database: 'stock', schema: 'public', name })

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

async function start() {
  const watched = await Watched.start(runtime, runRequest(FILES, { runId: fresh() }))
  watched.run.pace({ mode: 'max' })
  await watched.until(() => watched.has('process.ready', 'db'))
  let ids = 0
  return {
    watched,
    look: async (table: TableChoice) => (await watched.run.inspect!('db', table)) as DatabaseContents,
    async ask(sql: string, database = 'stock') {
      const id = String(ids++)
      const answer = () => watched.find('query.answer', ({ query }) => query === id)
      watched.run.send({ type: 'query', process: 'db', id, sql, database })
      await watched.until(() => answer() !== undefined)
      return answer()!
    },
  }
}

const valuesIn = ({ selected }: DatabaseContents) => selected!.rows.map(({ values }) => values.join())

describe('[J43] inspecting a database', () => {
  it('lists every database, and reads the committed rows of a table, the latest first', async () => {
    const { watched, look, ask } = await start()
    const first = await look({})
    expect(first.databases.map(({ name, tables }) => [name, ...tables.map((one) => [one.name, one.count])])).toEqual([
      ['stock', [ODD, 150], ['items', 2], ['slow', null]],
      ['postgres'],
      ['shop'],
    ])
    expect(valuesIn(first)).toEqual(Array.from({ length: 100 }, () => `${'ü'.repeat(1000)}\u2026`))
    expect(first.databases[0]!.tables[1]!.columns).toEqual([
      { name: 'name', type: 'text', isNullable: false, isKey: true, default: null },
      { name: 'pieces', type: 'integer', isNullable: true, isKey: false, default: '0' },
    ])

    await ask("begin; update items set pieces = 5 where name = 'cup'")
    expect(valuesIn(await look(inStock('items')))).toEqual(['pot,', 'cup,1'])
    // [J40] Each database has its own session.
    expect(await ask('select current_database()', 'shop')).toMatchObject({
      results: [{ rows: [['shop']] }],
      transaction: 'none',
    })
    await ask('commit')
    expect(valuesIn(await look(inStock('items')))).toEqual(['cup,5', 'pot,'])

    expect((await look(inStock('slow'))).selected!.error).toContain('statement timeout')
    await ask('begin; lock table items')
    const locked = await look(inStock('items'))
    expect(locked.selected).toMatchObject({ table: { count: null }, error: expect.stringContaining('locked') })
    expect(locked.databases[0]!.tables[0]!.count).toBe(150)

    watched.run.send({ type: 'crash', process: 'db' })
    expect(await look({})).toEqual({ error: 'db is not running.' })
    await watched.run.stop()
    expect(await look({})).toEqual({ error: 'The lab is not running.' })
  }, 60_000)

  it('changes nothing, even while a statement waits: a replay without it has the same log', async () => {
    const { watched, look, ask } = await start()
    await ask("insert into items values ('jug', 3)")
    expect(valuesIn(await look(inStock('items')))).toContain('jug,3')
    await ask('begin; lock table pg_shdescription')
    watched.run.send({ type: 'query', process: 'db', id: 'waits', sql: 'table pg_shdescription', database: 'postgres' })
    await watched.until(() => watched.has('db.wait', 'db'))
    expect(valuesIn(await look(inStock('items')))).toContain('jug,3')
    await ask('commit')
    const traces = 'pg_backend_pid(), random(), pg_current_wal_insert_lsn(), pg_current_xact_id(), now()'
    expect(await ask(`select ${traces}, d.* from pg_stat_database d`, 'shop')).toMatchObject({ error: null })
    const stopped = await watched.run.stop()
    expect(await replay(runtime, runRequest(FILES), stopped)).toBe(stopped.hash)
  }, 60_000)
})
