import path from 'node:path'
import { getErrorMessage } from '../../lib/error-message.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { makePrivateFolder } from '../../node/output/private-folder.ts'
import { FileLock } from '../../node/system/file-lock.ts'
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
 * The lock is a file in the folder, so it also holds between containers.
 */
export function lockDataFolder(data: string, wayOut: string): () => void {
  using held = new DisposableStack()
  let isOwn: boolean
  try {
    makePrivateFolder(data)
    isOwn = held.use(new FileLock(path.join(data, 'lock'), PATIENCE_MS)).take()
  } catch (error) {
    throw new UsageError(`cannot write to the folder ${data} (${getErrorMessage(error)}). Choose another with --data.`)
  }
  if (!isOwn) throw new UsageError(`another Faultline is using the folder ${data}. ${wayOut}`)
  const kept = held.move()
  return () => kept.dispose()
}
