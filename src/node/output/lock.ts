import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { UsageError } from '../../contract/usage-error.ts'
import { userCache } from '../../course/lesson/user-cache.ts'
import { FileLock } from '../system/file-lock.ts'
import { sha256 } from '../system/files.ts'

/** A command that was killed a moment ago may still be ending. */
const PATIENCE_MS = 1000

/**
 * [CM3] Keeps other commands out of a folder or file, which need not exist, until the result is disposed of.
 *
 * The lock's own file lies elsewhere. In the folder it would be published with a site, and a process that merely reads
 * it, as part of a project, loses its lock.
 */
export function lockOutput(out: string, kind?: 'exclusive' | 'shared'): FileLock {
  const lock = openLock(`${sha256(realPath(path.resolve(out))).slice(0, 24)}.lock`)
  if (lock.take(kind)) return lock
  lock[Symbol.dispose]()
  throw new UsageError(`another Faultline command is writing to ${out}. Wait for it to finish, or stop it.`)
}

function openLock(name: string): FileLock {
  try {
    const folder = path.join(userCache(), 'locks')
    fs.mkdirSync(folder, { recursive: true })
    return new FileLock(path.join(folder, name), PATIENCE_MS)
  } catch {
    // A container's user often has no home.
    return new FileLock(path.join(os.tmpdir(), `faultline-${process.getuid?.() ?? ''}-${name}`), PATIENCE_MS)
  }
}

function realPath(place: string): string {
  if (fs.existsSync(place)) return fs.realpathSync.native(place)
  const parent = path.dirname(place)
  return parent === place ? place : path.join(realPath(parent), path.basename(place))
}
