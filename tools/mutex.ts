import fs from 'node:fs'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { setTimeout as pause } from 'node:timers/promises'
import { CACHE } from '../src/node/system/paths.ts'

const POLL_MS = 200
const SQLITE_BUSY = 5

/**
 * Runs `work` while no other process of this project does. A second set-up waits for the first, and then finds nothing
 * left to do.
 *
 * The lock is a transaction on an empty database, which is how Node offers the operating system's file locks. Such a
 * lock ends with its process, even one that is killed, so it is never stale.
 */
export async function exclusively(name: string, work: () => Promise<void>, folder = CACHE): Promise<void> {
  fs.mkdirSync(folder, { recursive: true })
  using lock = new DatabaseSync(path.join(folder, `${name}.lock`))
  for (let attempt = 0; !acquire(lock); attempt++) {
    if (attempt === 0) console.error(`  Waiting for another ${name} to end ...`)
    await pause(POLL_MS)
  }
  await work()
}

function acquire(lock: DatabaseSync): boolean {
  try {
    lock.exec('BEGIN IMMEDIATE')
    return true
  } catch (error) {
    if ((error as { errcode?: number }).errcode === SQLITE_BUSY) return false
    throw error
  }
}
