import fs from 'node:fs'
import path from 'node:path'
import v8 from 'node:v8'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { OutsideRequest, OutsideWorld } from '../../contract/outside-world.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { warnOnce } from '../warnings.ts'
import { sha256, writeAtomic } from '../system/files.ts'
import type { Cache } from '../../authoring/cache-port.ts'
import { userCache } from '../../course/lesson/user-cache.ts'

/** Where the commands that check lessons keep their results. */
export const CHECK_RESULTS = path.join(userCache(), 'checks')

/** When the cache is larger than this many bytes, the entries that were used least recently are deleted. */
const MAX_BYTES = 100e6

/** A request to the lesson's outside world, and a digest of what its handlers did. */
type Exchange = [request: OutsideRequest, outcome: string]

interface Entry<T> {
  value: T
  exchanges: Exchange[]
}

/**
 * [G25] Keeps the results of runs in `folder`. Runs are deterministic, so a result holds until `engine` or one of its
 * inputs changes. A world.ts can import any file, so its source does not tell whether it has changed. Its handlers get
 * the recorded requests again instead, and have to give the same responses. `reuse: false` only writes.
 */
export function resultCache(folder: string, engine: string, { reuse = true } = {}): Cache {
  return async <T>(inputs: object, world: OutsideWorld | null, run: (world: OutsideWorld | null) => Promise<T>) => {
    const file = path.join(folder, digestOf([engine, inputs, world !== null]))
    const stored = reuse ? read<T>(file) : null
    if (stored && (await respondsAlike(world, stored.exchanges)))
      return { value: stored.value, isCached: true, keep: () => touch(file) }
    const exchanges: Exchange[] = []
    const value = await run(world && recording(world, exchanges))
    return { value, isCached: false, keep: () => write(file, { value, exchanges }) }
  }
}

/** Deletes the entries that were used least recently, until the rest fit into `maxBytes`. */
export function trimCache(folder: string, maxBytes = MAX_BYTES): void {
  try {
    const entries = fs.readdirSync(folder).map((name) => {
      const file = path.join(folder, name)
      return { file, stat: fs.statSync(file) }
    })
    let bytes = 0
    for (const { file, stat } of entries.sort((a, b) => b.stat.mtimeMs - a.stat.mtimeMs))
      if ((bytes += stat.size) > maxBytes) fs.rmSync(file, { force: true })
  } catch {
    // There is no cache yet, or another command is trimming it.
  }
}

function digestOf(value: unknown): string {
  const plain = (_key: string, part: unknown): unknown => {
    if (part instanceof Uint8Array) return { bytes: sha256(part) }
    if (part instanceof Map || part instanceof Set) return [...part]
    return part instanceof RegExp ? String(part) : part
  }
  return sha256(JSON.stringify(value, plain))
}

const outcomeOf = (response: ReturnType<OutsideWorld>): Promise<string> =>
  response.then(digestOf, (error: unknown) => digestOf(getErrorMessage(error)))

function recording(world: OutsideWorld, exchanges: Exchange[]): OutsideWorld {
  return async (request) => {
    const response = world(request)
    exchanges.push([request, await outcomeOf(response)])
    return response
  }
}

async function respondsAlike(world: OutsideWorld | null, exchanges: Exchange[]): Promise<boolean> {
  for (const [request, outcome] of exchanges) if ((await outcomeOf(world!(request))) !== outcome) return false
  return true
}

/** Returns null if the entry is missing or damaged. Gzip's checksum detects damage. */
function read<T>(file: string): Entry<T> | null {
  try {
    return v8.deserialize(gunzipSync(fs.readFileSync(file))) as Entry<T>
  } catch {
    return null
  }
}

function write(file: string, entry: Entry<unknown>): void {
  try {
    writeAtomic(file, gzipSync(v8.serialize(entry)))
  } catch (error) {
    const { code = getErrorMessage(error) } = error as NodeJS.ErrnoException
    warnOnce(`${path.dirname(file)}: results cannot be cached here (${code}), so the next check will run them again.`)
  }
}

function touch(file: string): void {
  try {
    fs.utimesSync(file, new Date(), new Date())
  } catch {
    // A read-only cache is still useful.
  }
}
