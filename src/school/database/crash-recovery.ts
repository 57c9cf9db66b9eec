import fs from 'node:fs'
import type { PGlite, PGliteOptions, Transaction } from '@electric-sql/pglite'
import type { Logger } from 'pino'
import { getErrorMessage } from '../../lib/error-message.ts'
import { startInstance } from './embedded-instance.ts'

/** What the school and its queue use of PGlite. */
export type EmbeddedClient = Pick<PGlite, 'query' | 'exec' | 'transaction' | 'close' | 'closed' | 'ready' | 'waitReady'>

/** Recovery may need a new segment of the write-ahead log, which has 16 MiB, and as much again for the tables. */
const ROOM_MIB = 32
/** A start that fails costs about a second, in which no request is served. */
const AFTER_FAILED_START_MS = 5000

function hasRoom(folder: string): boolean {
  const { blocks, bavail, bsize } = fs.statfsSync(folder)
  // Some file systems do not tell their size.
  return blocks === 0 || bavail * bsize >= ROOM_MIB * 2 ** 20
}

/**
 * [SC65] Opens the database in a folder. After a crash, queries fail with its cause until the disk has room. The next
 * one then opens the database again, which recovers as it does after a kill.
 */
export async function openWithCrashRecovery(
  folder: string,
  program: PGliteOptions,
  log: Logger,
): Promise<EmbeddedClient> {
  let failure: Error | undefined
  let starting: Promise<void> | undefined
  let notBefore = 0
  let isClosed = false
  let instance = await startInstance(folder, program, fail)

  function fail(cause: string): Error {
    failure = new Error(
      `the embedded database has stopped: ${cause}. It reopens by itself once ${folder} can be written to, ` +
        `and its disk has ${ROOM_MIB} MiB free.`,
    )
    log.error({ err: failure }, 'the embedded database has stopped')
    return failure
  }

  async function reopen(): Promise<void> {
    try {
      instance = await startInstance(folder, program, fail)
      failure = undefined
      log.info('the embedded database is open again')
    } catch (error) {
      notBefore = performance.now() + AFTER_FAILED_START_MS
      fail(getErrorMessage(error))
    }
  }

  async function running(): Promise<PGlite> {
    if (failure && !isClosed && performance.now() >= notBefore && hasRoom(folder))
      starting ??= reopen().finally(() => (starting = undefined))
    await starting
    if (failure) throw failure
    return instance
  }

  return {
    closed: false,
    ready: true,
    waitReady: Promise.resolve(),
    query: async (...request) => (await running()).query(...request),
    exec: async (...request) => (await running()).exec(...request),
    async transaction(use) {
      let hasBegun = false
      try {
        const pglite = await running()
        return await pglite.transaction((transaction) => {
          hasBegun = true
          return use(transaction)
        })
      } catch (error) {
        // Kysely waits for ever for a transaction that cannot begin, so it gets one whose statements fail.
        if (!hasBegun) await use({ query: () => Promise.reject(error) } as unknown as Transaction)
        throw error
      }
    },
    async close() {
      isClosed = true
      await starting
      if (!failure) await instance.close()
    },
  }
}
