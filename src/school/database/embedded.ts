import fs from 'node:fs'
import path from 'node:path'
import { PGlite, type PGliteOptions } from '@electric-sql/pglite'
import { Kysely } from 'kysely'
import { fromPglite } from 'pg-boss'
import type { Logger } from 'pino'
import { getErrorMessage } from '../../lib/error-message.ts'
import { renameWithRetry } from '../../course/lesson/rename-with-retry.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { MINUTE } from '../limits.ts'
import { startPeriodicTask } from '../ops/periodic-task.ts'
import type { Database } from './database.ts'
import { pgliteFolder } from './pglite-folder.ts'
import { openWithCrashRecovery, type EmbeddedClient } from './crash-recovery.ts'
import type { Tables } from './tables.ts'
import { shareInstance } from './shared-instance.ts'
import { EmbeddedDialect } from './embedded-dialect.ts'

/** Opens PGlite, which is PostgreSQL in WebAssembly. Only one process may use a folder: see `lockDataFolder`. */
export async function openEmbedded(folder: string | undefined, log: Logger): Promise<Database> {
  const program = await readProgram()
  const pglite: EmbeddedClient =
    folder === undefined ? shareInstance(await PGlite.create(program)) : await onDisk(folder, program, log)
  const db = new Kysely<Tables>({ dialect: new EmbeddedDialect({ pglite }) })
  // PGlite has no background processes. Without these, old rows and the write-ahead log would fill the disk.
  const stopTidying = startPeriodicTask(MINUTE, log, 'tidying the database', async () => {
    // One table at a time, so that requests get their turn in between.
    const tables = await pglite.query<{ name: string }>(
      "select oid::regclass as name from pg_class where relkind = 'r'",
    )
    for (const { name } of tables.rows) await pglite.exec(`vacuum ${name}`)
    await pglite.exec('checkpoint')
  })
  const stopAnalysing = startPeriodicTask(60 * MINUTE, log, 'analysing the database', () => pglite.exec('analyze'))
  return {
    db,
    forQueue: { db: fromPglite(pglite), backend: 'pglite' },
    async close() {
      await Promise.all([stopTidying(), stopAnalysing()])
      await pglite.close()
    },
  }
}

/** PGlite would look for these files beside its own code, where a bundle does not have them. */
async function readProgram(): Promise<PGliteOptions> {
  const folder = await pgliteFolder()
  const read = (name: string) => fs.readFileSync(path.join(folder, name))
  return {
    pgliteWasmModule: await WebAssembly.compile(read('pglite.wasm')),
    initdbWasmModule: await WebAssembly.compile(read('initdb.wasm')),
    fsBundle: new Blob([read('pglite.data')]),
  }
}

async function onDisk(folder: string, program: PGliteOptions, log: Logger): Promise<EmbeddedClient> {
  if (!fs.existsSync(folder)) {
    // [SC51] The folder gets its name only when it is complete.
    const next = `${folder}.next`
    fs.rmSync(next, { recursive: true, force: true })
    fs.mkdirSync(next, { recursive: true, mode: 0o700 })
    await (await PGlite.create(path.resolve(next), program)).close()
    renameWithRetry(next, folder)
  }
  return openWithCrashRecovery(folder, program, log).catch((error: unknown) => {
    throw new UsageError(
      `the database in ${folder} cannot be opened (${getErrorMessage(error)}). ` +
        'If the disk is not full, restore a backup into a new folder: `faultline restore --help`.',
    )
  })
}
