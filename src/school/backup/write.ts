import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import { sql, type RawBuilder } from 'kysely'
import { UsageError } from '../../contract/usage-error.ts'
import { renameWithRetry } from '../../course/lesson/rename-with-retry.ts'
import type { Db } from '../database/tables.ts'
import { listSchoolTables, type Header, type Part, type PendingJob } from './schema.ts'

/** A row can hold megabytes, and an edition of a lesson tens of them. */
const ROWS_AT_A_TIME = 50

/** [SC59] Writes the school as it is at one moment. The file appears only when it is complete. */
export async function writeBackup(db: Db, file: string): Promise<void> {
  // Servers in containers may share the folder, and their process ids too.
  const next = `${file}.${randomUUID()}.next`
  fs.mkdirSync(path.dirname(file), { recursive: true })
  try {
    await db
      .transaction()
      .setIsolationLevel('repeatable read')
      .execute((trx) => pipeline(linesOf(trx), createGzip(), fs.createWriteStream(next, { mode: 0o600, flush: true })))
    renameWithRetry(next, file)
  } finally {
    fs.rmSync(next, { force: true })
  }
}

async function* linesOf(db: Db): AsyncGenerator<string> {
  const line = (value: Header | Part): string => `${JSON.stringify(value)}\n`
  const tables = await listSchoolTables(db)
  if (!tables.some(({ name }) => name === 'submissions'))
    throw new UsageError('there is no school in this database. Check --data or DATABASE_URL.')
  await sql`set local datestyle = iso`.execute(db)
  const last = await sql<{ name: string }>`select max(name) as name from kysely_migration`.execute(db)
  yield line({ faultlineBackup: 1, migration: last.rows[0]!.name })
  for (const { name, columns } of tables) {
    const texts = sql.join(columns.map((column) => sql`${sql.id(column.name)}::text`))
    const size = name === 'lesson_editions' ? 1 : ROWS_AT_A_TIME
    for await (const rows of inBatches<(string | null)[]>(db, sql`to_json(array[${texts}]) from ${sql.id(name)}`, size))
      yield line({ table: name, rows })
  }
  const pending = sql`json_build_object('name', name, 'data', data, 'options', json_strip_nulls(json_build_object(
      'priority', priority, 'startAfter', start_after, 'singletonKey', singleton_key,
      'group', case when group_id is not null then json_build_object('id', group_id) end)))
    from pgboss.job where state < 'completed' order by created_on`
  for await (const jobs of inBatches<PendingJob>(db, pending)) yield line({ jobs })
}

/** `selection`: a query for one value per row, without its `select`. */
async function* inBatches<T>(db: Db, selection: RawBuilder<unknown>, size = ROWS_AT_A_TIME): AsyncGenerator<T[]> {
  await sql`declare batches cursor for select ${selection}`.execute(db)
  for (;;) {
    const { rows } = await sql<Record<string, T>>`fetch ${sql.lit(size)} from batches`.execute(db)
    if (rows.length === 0) break
    yield rows.map((row) => Object.values(row)[0]!)
  }
  await sql`close batches`.execute(db)
}
