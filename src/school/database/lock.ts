import { sql } from 'kysely'
import type { Db } from './tables.ts'

/** Makes transactions that may create the same thing take turns. */
export const lock = (db: Db, name: string): Promise<unknown> =>
  sql`select pg_advisory_xact_lock(hashtext(${name}))`.execute(db)

/** Makes the transactions that change an account or add to its work take turns. */
export const lockAccount = (db: Db, user: string): Promise<unknown> =>
  db.selectFrom('users').select('id').where('id', '=', user).forUpdate().execute()
