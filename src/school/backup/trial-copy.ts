import path from 'node:path'
import type { Logger } from 'pino'
import { UsageError } from '../../contract/usage-error.ts'
import { isOfEarlierVersion, isUpToDate } from '../database/migrate.ts'
import { openDatabase, type DatabaseLocation } from '../database/open.ts'
import { restoreInto } from './restore.ts'
import { writeBackup } from './write.ts'

/** [SC138] Returns the database for a dry run. One that an earlier version has left is copied into `scratch`, and upgraded there. */
export async function locateTrialDatabase(
  place: DatabaseLocation,
  scratch: string,
  log: Logger,
): Promise<DatabaseLocation> {
  const [file, copy] = [path.join(scratch, 'school.backup'), { folder: path.join(scratch, 'database') }]
  const original = await openDatabase(place, log)
  try {
    if (await isUpToDate(original.db)) return place
    if (!(await isOfEarlierVersion(original.db)))
      throw new UsageError('this database has no school that this version of Faultline can compare the course with.')
    await writeBackup(original.db, file)
  } finally {
    await original.close()
  }
  const database = await openDatabase(copy, log)
  await restoreInto(database, file, log).finally(() => database.close())
  return copy
}
