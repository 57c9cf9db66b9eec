import fs from 'node:fs'
import path from 'node:path'
import { UsageError } from '../../contract/usage-error.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'
import { writeBackup } from './write.ts'

const KEPT = 7

/** Writes a backup unless the folder has it, and then deletes all but the newest seven of its `kind`. */
async function backUp(db: Db, folder: string, kind: string, time: string): Promise<string | undefined> {
  const file = path.join(folder, `${kind}-${time}.backup`)
  if (fs.existsSync(file)) return undefined
  await writeBackup(db, file).catch((error: unknown) => {
    throw new UsageError(
      `cannot write a backup to ${folder} (${getErrorMessage(error)}). Free some space there, or choose another folder with --backups.`,
    )
  })
  const isOfKind = new RegExp(`^${kind}-${time.replaceAll(/\d/g, '\\d')}\\.backup$`)
  const all = fs.readdirSync(folder).filter((name) => isOfKind.test(name))
  // Another server that shares the folder may have deleted it first.
  for (const name of all.sort().slice(0, -KEPT)) fs.rmSync(path.join(folder, name), { force: true })
  return file
}

/** [SC59] Writes the backup of this day (UTC), if the folder lacks it. */
export async function backUpDaily({ db, log, now }: School, folder: string): Promise<void> {
  const file = await backUp(db, folder, 'school', new Date(now()).toISOString().slice(0, 10))
  if (file !== undefined) log.info({ file }, 'backed up')
}

/** [SC138] Returns a sentence that says where the backup is. */
export async function backUpBefore(what: 'upgrade' | 'change', db: Db, folder: string, now: number): Promise<string> {
  const time = new Date(now).toISOString().slice(0, 19).replaceAll(':', '-')
  const file = await backUp(db, folder, `before-${what}`, time)
  return `The school as it was before this ${what} is backed up in ${file ?? folder}`
}
