import { DatabaseSync } from 'node:sqlite'

const SQLITE_BUSY = 5

/**
 * A lock that the operating system holds. It ends with its process, even one that is killed, so it is never stale. It
 * is a transaction on an empty database, because in Node only SQLite can take such a lock.
 */
export class FileLock implements Disposable {
  readonly #database: DatabaseSync

  /** `patienceMs`: how long `take` waits for another holder. */
  constructor(file: string, patienceMs = 0) {
    this.#database = new DatabaseSync(file, { timeout: patienceMs })
  }

  /** Gives up what it holds, and returns whether it has got the lock. Shared holders exclude only an exclusive one. */
  take(kind: 'exclusive' | 'shared' = 'exclusive'): boolean {
    this.release()
    try {
      const begin = kind === 'shared' ? 'begin; select * from sqlite_schema' : 'begin exclusive'
      this.#database.exec(`pragma journal_mode = memory; ${begin}`)
      return true
    } catch (error) {
      this.release()
      if ((error as { errcode?: number }).errcode === SQLITE_BUSY) return false
      throw error
    }
  }

  [Symbol.dispose](): void {
    this.#database.close()
  }

  release(): void {
    if (this.#database.isTransaction) this.#database.exec('rollback')
  }
}
