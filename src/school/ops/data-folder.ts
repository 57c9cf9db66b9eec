import fs from 'node:fs'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { getErrorMessage } from '../../lib/error-message.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { DatabaseLocation } from '../database/open.ts'

export const databaseUrl = (): string | undefined => process.env['DATABASE_URL'] || undefined

export const getEmbeddedDatabasePath = (data: string): string => path.join(data, 'database')

export function resolveDatabaseLocation(data: string): DatabaseLocation {
  const url = databaseUrl()
  return url === undefined ? { folder: getEmbeddedDatabasePath(data) } : { url }
}

/** A process that was killed a moment ago may still be ending. */
const PATIENCE_MS = 2000

/**
 * [SC51] Makes a data folder this process's own, and returns a function that gives it up. `wayOut` ends the refusal.
 *
 * The operating system's file locks end with their process, however it ends, and also hold between containers. In Node,
 * only SQLite can take one.
 */
export function lockDataFolder(data: string, wayOut: string): () => void {
  let lock: DatabaseSync | undefined
  try {
    fs.mkdirSync(data, { recursive: true, mode: 0o700 })
    lock = new DatabaseSync(path.join(data, 'lock'), { timeout: PATIENCE_MS })
    lock.exec('pragma journal_mode = memory; begin exclusive')
  } catch (error) {
    lock?.close()
    throw new UsageError(
      getErrorMessage(error).includes('database is locked')
        ? `another Faultline is using the folder ${data}. ${wayOut}`
        : `cannot write to the folder ${data} (${getErrorMessage(error)}). Name another with --data.`,
    )
  }
  return () => lock.close()
}
