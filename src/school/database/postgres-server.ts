import { Kysely, PostgresDialect } from 'kysely'
import { Pool } from 'pg'
import type { Logger } from 'pino'
import { messageOf } from '../../lib/error-message.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Database } from './database.ts'
import type { Tables } from './tables.ts'

const FORM =
  'Write it as postgres://USER:PASSWORD@HOST:5432/DATABASE, and percent-encode any / ? # @ or % in the parts.'

/** [SC53] Connects to a PostgreSQL server. No message repeats the address, because it contains a password. */
export async function connectToServer(connectionString: string, log: Logger): Promise<Database> {
  // After a bare / ? or #, the rest of a password would be taken for the database's name, and be shown in errors.
  if (!/^postgres(ql)?:\/\/[^/?#]*([/?#][^@]*)?$/.test(connectionString))
    throw new UsageError(`DATABASE_URL is not the address of a PostgreSQL database. ${FORM}`)
  const settings = { connectionString, connectionTimeoutMillis: 10_000 }
  const pool = new Pool(settings)
  // Connections fail when the server restarts. The pool replaces them, and a query that was running gets the error.
  pool.on('error', (err) => log.warn({ err }, 'a connection to the database was lost'))
  pool.on('connect', (client) => client.on('error', () => {}))
  try {
    await pool.query('select 1')
  } catch (error) {
    await pool.end()
    const why = messageOf(error instanceof AggregateError ? error.errors[0] : error)
    throw new UsageError(`cannot connect to the database in DATABASE_URL: ${why}.\nCheck that it is running. ${FORM}`)
  }
  const db = new Kysely<Tables>({ dialect: new PostgresDialect({ pool }) })
  return { db, forQueue: { ...settings, max: 4 }, close: () => pool.end() }
}
