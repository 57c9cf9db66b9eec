import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { getErrorMessage } from '../../lib/error-message.ts'
import { findPython } from '../../node/bootstrap/python.mjs'
import { renameWithRetry } from '../../course/lesson/rename-with-retry.ts'
import { sha256 } from '../../node/system/files.ts'
import { CACHE } from '../../node/system/paths.ts'
import { warnOnce } from '../../node/warnings.ts'
import { killOnExit } from '../../node/bootstrap/kill-on-exit.mjs'

/** Something to compress with xz. That takes about a second for each megabyte, so results are kept by content. */
export interface XzJob {
  /** The file's name in the site's folder sandbox/ or editor/. */
  name: string
  bytes: Uint8Array
  /** Whether the content is mostly an interpreter's memory, which consists of four-byte words. */
  isMemory: boolean
}

/** Returns the file that has a job's result; null if there is none, and the site has to do with gzip. */
export type XzSource = (job: XzJob) => Promise<string | null>

const BEST = 6

/** The name under which a job's result is kept. */
export const xzName = ({ bytes, isMemory }: XzJob, level = BEST): string =>
  `${sha256(bytes)}.${isMemory ? 'memory' : 'bytes'}${level}.xz`

/** The page's decoder takes dictionaries of up to 64 MiB, and allocates them whole. */
const filterOf = ({ isMemory, bytes }: XzJob, preset: number): object => ({
  preset,
  dict_size: Math.min(isMemory ? 2 ** 26 : 2 ** 25, Math.max(4096, bytes.length)),
  ...(isMemory ? { lc: 0, lp: 2, pb: 2 } : { lc: 3, lp: 0, pb: 0 }),
})

/** Uses Python's encoder, because Node has none. */
const ENCODE = `
import json, lzma, sys
target, options = sys.argv[1:]
filters = [{'id': lzma.FILTER_LZMA2, **json.loads(options)}]
with open(target, 'wb') as out:
    out.write(lzma.compress(sys.stdin.buffer.read(), check=lzma.CHECK_CRC32, filters=filters))
`

/** An encoder needs up to 700 MB, so only a few run at a time. Each lane is a queue. */
const lanes: Promise<unknown>[] = Array.from({ length: Math.min(3, availableParallelism()) }, () => Promise.resolve())
let jobs = 0

/** Compresses, unless that has already been done, and returns the file with the result. `level`: 0 to 9. */
export async function encodeXz(job: XzJob, level = BEST): Promise<string> {
  const kept = path.join(CACHE, 'compressed', xzName(job, level))
  if (fs.existsSync(kept)) return kept
  const lane = jobs++ % lanes.length
  const encoding = lanes[lane]!.then(() => encode(job, level, kept))
  lanes[lane] = encoding.catch(() => {})
  await encoding
  return kept
}

/** Like `encodeXz`, but warns and returns null if this machine cannot do it. */
export const tryXz = (job: XzJob, level = BEST): Promise<string | null> =>
  encodeXz(job, level).catch((error: unknown) => {
    warnOnce(`The site will be larger, because xz compression is not available. ${getErrorMessage(error)}`)
    return null
  })

/** Takes a tenth of the time that the best level does. */
export const quickXz: XzSource = (job) => tryXz(job, 1)

function encode(job: XzJob, level: number, target: string): Promise<void> {
  const [command = '', ...args] = findPython()
  const temp = `${target}.${process.pid}.${randomUUID()}.tmp`
  fs.mkdirSync(path.dirname(target), { recursive: true })
  return new Promise((resolve, reject) => {
    const child = spawn(command, [...args, '-c', ENCODE, temp, JSON.stringify(filterOf(job, level))], {
      stdio: ['pipe', 'ignore', 'pipe'],
    })
    killOnExit(child)
    let reason = ''
    child.stderr.on('data', (chunk) => (reason += String(chunk)))
    // If Python ends before it has read everything, its own message is the one to show.
    child.stdin.on('error', () => {}).end(job.bytes)
    child.on('error', reject)
    child.on('close', (code) => {
      if (code === 0) {
        renameWithRetry(temp, target)
        resolve()
        return
      }
      fs.rmSync(temp, { force: true })
      const without = reason.includes('_lzma')
        ? ` ${command} was built without lzma: choose another Python with PYTHON=/path/to/python3.`
        : ''
      reject(new Error(`${job.name} could not be compressed.${without}\n${reason.trim().slice(-1000)}`))
    })
  })
}
