import fs from 'node:fs'

/** How Windows refuses to move a file that another program has open, or the folder that contains it. */
const IN_USE = ['EPERM', 'EACCES', 'EBUSY']
const ATTEMPTS = 50
const PAUSE_MS = 100

/** Renames something that was just written. On Windows, it waits for virus scanners and indexers to close it. */
export function renameWithRetry(from: string, to: string): void {
  for (let attempt = 1; ; attempt++) {
    try {
      return fs.renameSync(from, to)
    } catch (error) {
      const isInUse = process.platform === 'win32' && IN_USE.includes((error as NodeJS.ErrnoException).code ?? '')
      if (!isInUse || attempt === ATTEMPTS) throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS)
    }
  }
}
