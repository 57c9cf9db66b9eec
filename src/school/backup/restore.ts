import fs from 'node:fs'
import { createGunzip } from 'node:zlib'
import { sql } from 'kysely'
import type { Logger } from 'pino'
import { getErrorMessage } from '../../lib/error-message.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Database } from '../database/database.ts'
import { isKnownMigration, migrate } from '../database/migrate.ts'
import type { Db } from '../database/tables.ts'
import { openQueue, type Jobs, type Queue } from '../pg-boss.ts'
import { queueDeletions } from './deletions.ts'
import { listSchoolTables, type Header, type Part, type Table } from './schema.ts'

/** [SC59] Fills an empty database from a backup, in one transaction. A server upgrades it when it starts. */
export async function restoreBackup(database: Db, queue: Queue, file: string): Promise<void> {
  await database.transaction().execute(async (db) => {
    if ((await listSchoolTables(db)).length > 0)
      throw new UsageError('this database is not empty. Restore into a new folder, or a new database.')
    let tables: Table[] | undefined
    for await (const line of linesOf(file)) {
      if (tables === undefined) tables = await createTables(db, line as Header | null, file)
      else await add(db, queue, tables, line as Part)
    }
    if (tables === undefined) throw notABackup(file, 'it has no content')
    await advanceSequences(db)
    await queueDeletions(db, queue, file)
  })
}

export async function restoreInto(database: Database, file: string, log: Logger): Promise<void> {
  const queue = await openQueue(database, log)
  await restoreBackup(database.db, queue, file).finally(() => queue.boss.stop({ graceful: false }))
}

const notABackup = (file: string, why: string): UsageError =>
  new UsageError(`${file} is not a complete backup of a school (${why}). Nothing was restored.`)

/** [R2] A line has fifty rows at most. This is close to the longest text that Node could have written. */
const MAX_LINE_LENGTH = 500_000_000

/** gzip has a checksum, so a file that is damaged or cut short fails here. */
async function* linesOf(file: string): AsyncGenerator {
  const input = createGunzip()
  const packed = fs.createReadStream(file).on('error', (error) => input.destroy(error))
  try {
    // readline would also end a line at U+2028, which JSON does not escape.
    let begun = ''
    for await (const text of packed.pipe(input).setEncoding('utf8') as AsyncIterable<string>) {
      const [first, ...others] = text.split('\n')
      const lines = [begun + first, ...others]
      begun = lines.pop()!
      if (begun.length > MAX_LINE_LENGTH) throw new Error(`a line is longer than ${MAX_LINE_LENGTH / 1e6} MB`)
      for (const line of lines) yield JSON.parse(line)
    }
    if (begun !== '') throw new Error('its last line is incomplete')
  } catch (error) {
    throw notABackup(file, getErrorMessage(error))
  } finally {
    packed.destroy()
  }
}

async function createTables(db: Db, header: Header | null, file: string): Promise<Table[]> {
  if (typeof header?.faultlineBackup !== 'number') throw notABackup(file, 'it has no header')
  if (header.faultlineBackup !== 1 || !isKnownMigration(header.migration))
    throw new UsageError(`${file} was written by a newer Faultline. Restore it with that version.`)
  await migrate(db, header.migration)
  const tables = await listSchoolTables(db)
  // A migration may have added rows, which the backup has too.
  await sql`truncate ${sql.join(tables.map(({ name }) => sql.id(name)))}`.execute(db)
  return tables
}

async function add(db: Db, queue: Queue, tables: Table[], part: Part): Promise<void> {
  if ('jobs' in part) {
    for (const { name, data, options } of part.jobs)
      await queue.send(db, name as keyof Jobs, data as Jobs[keyof Jobs], {
        ...options,
        startAfter: new Date(options.startAfter),
      })
    return
  }
  const { name, columns } = tables.find((one) => one.name === part.table)!
  const rows = part.rows.map(
    (row) => sql`(${sql.join(columns.map(({ type }, i) => sql`${row[i]}::text::${sql.raw(type)}`))})`,
  )
  const names = sql.join(columns.map((column) => sql.id(column.name)))
  await sql`insert into ${sql.id(name)} (${names}) overriding system value values ${sql.join(rows)}`.execute(db)
}

/** Otherwise, a column that numbers its rows would start from 1 again. */
async function advanceSequences(db: Db): Promise<void> {
  const { rows } = await sql<{ sequence: string; table: string; column: string }>`
    select objid::regclass::text as sequence, one.relname as "table", attname as "column"
    from pg_depend
      join pg_sequence on classid = 'pg_class'::regclass and seqrelid = objid
      join pg_class as one on one.oid = refobjid and one.relnamespace = current_schema()::regnamespace
      join pg_attribute on attrelid = refobjid and attnum = refobjsubid
  `.execute(db)
  for (const { sequence, table, column } of rows)
    await sql`select setval(${sequence}::text, max(${sql.id(column)})) from ${sql.id(table)}`.execute(db)
}
