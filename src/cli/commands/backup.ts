import fs from 'node:fs'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { restoreInto } from '../../school/backup/restore.ts'
import { writeBackup } from '../../school/backup/write.ts'
import type { Database } from '../../school/database/database.ts'
import { openDatabase, type DatabaseLocation } from '../../school/database/open.ts'
import { databaseUrl, getEmbeddedDatabasePath, lockDataFolder } from '../../school/ops/data-folder.ts'
import { createLog } from '../../school/ops/log.ts'

export interface BackupCommand {
  data?: string
}

const log = createLog(process.stderr)

/** `faultline backup FILE` */
export async function backupCommand(file: string, { data }: BackupCommand): Promise<number> {
  if (fs.existsSync(file)) throw new UsageError(`${file} already exists. Choose another name.`)
  if (data !== undefined && databaseUrl() === undefined && !fs.existsSync(getEmbeddedDatabasePath(data)))
    throw new UsageError(`${data} contains no school. Use the same --data folder as for \`faultline serve\`.`)
  const wayOut = 'Stop the school first, or use one of its daily backups.'
  await withDatabase(data, wayOut, ({ db }) => writeBackup(db, file))
  process.stdout.write(`The backup is in ${file}. It contains personal data and keys, so keep it safe.\n`)
  return OK
}

/** `faultline restore FILE` */
export async function restoreCommand(file: string, { data }: BackupCommand): Promise<number> {
  if (!fs.existsSync(file)) throw new UsageError(`there is no file ${file}.`)
  await withDatabase(data, 'Restore into a new folder.', (database) => restoreInto(database, file, log))
  process.stdout.write('The school is restored. Start it with `faultline serve`.\n')
  return OK
}

function placeOf(data: string | undefined): DatabaseLocation {
  const url = databaseUrl()
  if (url !== undefined && data === undefined) return { url }
  if (url === undefined && data !== undefined) return { folder: getEmbeddedDatabasePath(data) }
  throw new UsageError('specify exactly one database: the embedded one with --data, or PostgreSQL in DATABASE_URL.')
}

async function withDatabase(
  data: string | undefined,
  wayOut: string,
  use: (database: Database) => Promise<void>,
): Promise<void> {
  const place = placeOf(data)
  const unlock = data === undefined ? undefined : lockDataFolder(data, wayOut)
  try {
    const database = await openDatabase(place, log)
    await use(database).finally(() => database.close())
  } finally {
    unlock?.()
  }
}
