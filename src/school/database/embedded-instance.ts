import fs from 'node:fs'
import path from 'node:path'
import { PGlite, type Extension, type PGliteOptions } from '@electric-sql/pglite'
import { getErrorMessage } from '../../lib/error-message.ts'
import { shareInstance } from './shared-instance.ts'

/** The part of Emscripten's module that connects PostgreSQL's files to Node's. */
interface WithFiles {
  FS: { streams: ({ nfd?: number } | null)[] }
  NODEFS: { stream_ops: { fsync?(stream: { nfd: number }): number }; tryFSOperation(act: () => void): void }
}

/** PostgreSQL leaves its main loop with this status after an ordinary error, and PGlite then resumes it. */
const AFTER_ERROR = 100
const DISK_FULL = '53100'
/** The operating system caches the files anyway, so the usual 128 MB of buffers would hold them twice. */
const SETTINGS = ['wal_sync_method=fsync', 'shared_buffers=48MB']

/**
 * Starts PGlite on a folder. If it crashes, it rejects every query from then on with the error that `onCrash` returns.
 * Never close it after that: it would write its damaged state to the disk.
 */
export async function startInstance(
  folder: string,
  program: PGliteOptions,
  onCrash: (cause: string) => Error,
): Promise<PGlite> {
  let files: WithFiles | undefined
  let lastWords: string | undefined
  const closeFiles = (): void => {
    for (const nfd of new Set(files?.FS.streams.map((stream) => stream?.nfd))) if (nfd !== undefined) fs.closeSync(nfd)
  }
  const pglite = await PGlite.create(path.resolve(folder), {
    ...program,
    startParams: [
      ...PGlite.defaultStartParams.filter((flag) => flag !== '-F'),
      ...SETTINGS.flatMap((one) => ['-c', one]),
    ],
    extensions: { flushing: beforeStart((module) => passOnFsync((files = module))) },
    // PGlite's own error does not say why a start has failed.
    onStderr(line) {
      lastWords ??= /\b(?:FATAL|PANIC): +(.+)/.exec(line)?.[1]
      return false
    },
  }).catch((error: unknown) => {
    closeFiles()
    throw new Error(lastWords ?? getErrorMessage(error))
  })
  failAfterCrash(pglite, (cause) => {
    closeFiles()
    return onCrash(cause)
  })
  return shareInstance(pglite)
}

const beforeStart = (prepare: (module: WithFiles) => void): Extension => ({
  name: 'flushing',
  setup: async (_pglite, options: { preRun?: unknown[] }) => ({
    emscriptenOpts: { ...options, preRun: [...(options.preRun ?? []), prepare] },
  }),
})

/**
 * [SC54] PGlite turns fsync off (-F), and its file system ignores the call. A power cut could then damage the whole
 * database. This passes the call on to the operating system, and a failure back to PostgreSQL.
 */
function passOnFsync({ NODEFS }: WithFiles): void {
  NODEFS.stream_ops.fsync = ({ nfd }) => {
    // To flush a file's times too, the system would write its journal at each commit. Windows cannot flush a folder.
    if (fs.fstatSync(nfd).isFile()) NODEFS.tryFSOperation(() => fs.fdatasyncSync(nfd))
    else if (process.platform !== 'win32') NODEFS.tryFSOperation(() => fs.fsyncSync(nfd))
    return 0
  }
}

/**
 * [SC65] PGlite swallows the end of PostgreSQL, and then responds to every query with no rows. A full disk counts as a
 * crash at once, since the next checkpoint would end in one.
 */
function failAfterCrash(pglite: PGlite, onCrash: (cause: string) => Error): void {
  const [runOnce, execute] = [pglite.Module._PostgresMainLoopOnce, pglite.execProtocolStream.bind(pglite)]
  let ending: unknown
  let crash: Error | undefined
  pglite.Module._PostgresMainLoopOnce = () => {
    try {
      runOnce()
    } catch (thrown) {
      if ((thrown as { status?: number }).status !== AFTER_ERROR) ending ??= thrown
      throw thrown
    }
  }
  pglite.execProtocolStream = async (...request) => {
    if (crash) throw crash
    try {
      const messages = await execute(...request)
      if (ending === undefined) return messages
      throw ending
    } catch (error) {
      const { severity, code } = error as { severity?: string; code?: string }
      if (ending === undefined && severity === 'ERROR' && code !== DISK_FULL) throw error
      throw (crash = onCrash(getErrorMessage(error)))
    }
  }
}
