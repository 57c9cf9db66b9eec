import fs from 'node:fs'
import path from 'node:path'
import type { School } from '../school.ts'
import { writeBackup } from './write.ts'

const KEPT = 7
const NAME = /^school-\d{4}-\d\d-\d\d\.backup$/

/** [SC59] Writes the backup of this day (UTC) if the folder lacks it, and then deletes all but the newest seven. */
export async function backUpDaily({ db, log, now }: School, folder: string): Promise<void> {
  const file = path.join(folder, `school-${new Date(now()).toISOString().slice(0, 10)}.backup`)
  if (fs.existsSync(file)) return
  await writeBackup(db, file)
  log.info({ file }, 'backed up')
  const all = fs.readdirSync(folder).filter((name) => NAME.test(name))
  for (const name of all.sort().slice(0, -KEPT)) fs.rmSync(path.join(folder, name))
}
