import type { ConstructorOptions } from 'pg-boss'
import type { Db } from './tables.ts'

/** An open database, of either kind. */
export interface Database {
  db: Db
  /** How the queue reaches the same database. */
  forQueue: ConstructorOptions
  close(): Promise<void>
}
