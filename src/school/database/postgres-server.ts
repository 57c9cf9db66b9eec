import { Kysely, PostgresDialect } from 'kysely'
import { Pool } from 'pg'
import type { Logger } from 'pino'
import { getErrorMessage } from '../../lib/error-message.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Database } from './database.ts'
import type { Tables } from './tables.ts'
import { watchConnections } from './connection-watchdog.ts'

const FORM =
  'Write it as postgres://USER:PASSWORD@HOST:5432/DATABASE, and percent-encode any / ? # @ or % in the parts.'

/** Node's codes for a certificate whose authority it does not know. */
const UNKNOWN_AUTHORITY = /SELF_SIGNED_CERT|^UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF_SIGNATURE)/

export interface PostgresServer {
  url: string
  /** [SC66] How long a connection may be silent before the database is asked about it. */
  silenceMs?: number
}

/** [SC53] Connects to a PostgreSQL server. No message repeats the address, because it contains a password. */
export async function connectToServer({ url, silenceMs = 5000 }: PostgresServer, log: Logger): Promise<Database> {
  // After a bare / ? or #, the rest of a password would be taken for the database's name, and be shown in errors.
  if (!/^postgres(ql)?:\/\/[^/?#]*([/?#][^@]*)?$/.test(url))
    throw new UsageError(`DATABASE_URL is not the address of a PostgreSQL database. ${FORM}`)
  const address = { connectionString: url, connectionTimeoutMillis: 10_000 }
  const watch = watchConnections(address, silenceMs, log)
  // After a failover, a connection may lead to a server that still responds, but has become read-only.
  const settings = { ...address, Client: watch.Client, maxLifetimeSeconds: 120 }
  const pool = new Pool(settings)
  const close = (): Promise<void> => pool.end().finally(watch.close)
  // Connections fail when the server restarts. The pool replaces them, and a query that was running gets the error.
  pool.on('error', (err) => log.warn({ err }, 'a connection to the database was lost'))
  try {
    await pool.query('select 1')
  } catch (error) {
    await close()
    const cause: unknown = error instanceof AggregateError ? error.errors[0] : error
    throw new UsageError(
      `cannot connect to the database in DATABASE_URL: ${getErrorMessage(cause)}.\n${adviceOn(cause)}`,
    )
  }
  const db = new Kysely<Tables>({ dialect: new PostgresDialect({ pool }) })
  return { db, forQueue: { ...settings, max: 4 }, close }
}

function adviceOn(error: unknown): string {
  const { code = '', syscall } = error as NodeJS.ErrnoException
  if (UNKNOWN_AUTHORITY.test(code))
    return (
      'The server’s certificate is signed by an unknown authority. Download the CA certificate from your ' +
      'provider, and end the address with ?sslmode=verify-full&sslrootcert=FILE.'
    )
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return 'Use the host name for which its certificate was issued.'
  if (syscall === 'open') return 'Check the files that the address names in sslrootcert, sslcert and sslkey.'
  return `Check that the server is running. ${FORM}`
}
