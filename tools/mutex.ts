import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { FileLock } from '../src/node/system/file-lock.ts'
import { CACHE } from '../src/node/system/paths.ts'

const POLL_MS = 200

/**
 * Runs `work` while no other process of this project does. A second set-up waits for the first, and then finds nothing
 * left to do.
 */
export async function exclusively(name: string, work: () => Promise<void>, folder = CACHE): Promise<void> {
  fs.mkdirSync(folder, { recursive: true })
  using lock = new FileLock(path.join(folder, `${name}.lock`))
  for (let attempt = 0; !lock.take(); attempt++) {
    if (attempt === 0) console.error(`  Waiting for another ${name} to end ...`)
    await pause(POLL_MS)
  }
  await work()
}
