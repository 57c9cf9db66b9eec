import { LAB_CACHE_NAME } from '../../lib/site-file.ts'
import { listPieces } from '../../process/archive-pieces.ts'
import type { ImageFile, ImageManifest } from '../../process/image.ts'

/** With fewer free bytes, nothing is stored, so that the learner's work has the room. */
const RESERVE = 500e6

/**
 * [K50] The sandbox's files in the browser's cache, unpacked. A Blob from there takes no memory, and an engine reads it
 * ten times as fast as it could unpack it. Without a cache, or room in it, nothing is stored.
 */
export class StoredFiles {
  readonly #folder: string
  readonly #manifest: Promise<ImageManifest>
  readonly #cache = openCache()
  #pruning: Promise<void> | undefined

  /** `base`: the address of the sandbox's folder. */
  constructor(base: string, manifest: Promise<ImageManifest>) {
    this.#folder = `${base}unpacked/`
    this.#manifest = manifest
  }

  async find(file: ImageFile): Promise<Blob | null> {
    try {
      const content = await (await (await this.#cache)?.match(this.#folder + file.sha256))?.blob()
      return content?.size === file.size ? content : null
    } catch {
      return null
    }
  }

  async hasRoom(): Promise<boolean> {
    try {
      const { quota = 0, usage = 0 } = await navigator.storage.estimate()
      return quota - usage > RESERVE && (await this.#cache) !== null
    } catch {
      return false
    }
  }

  /** Returns the stored copy; null if there is none. `verify` resolves to the content if it has the file's hash. */
  async add(file: ImageFile, verify: () => Promise<Blob>): Promise<Blob | null> {
    try {
      const cache = await this.#cache
      if (!cache) return null
      await (this.#pruning ??= this.#dropOtherVersions(cache))
      if (!(await this.hasRoom())) return null
      await cache.put(this.#folder + file.sha256, new Response(await verify()))
      return await this.find(file)
    } catch {
      return null
    }
  }

  /** A tab that runs another version can still read the Blobs that it has. */
  async #dropOtherVersions(cache: Cache): Promise<void> {
    const { files, libs, optional, snapshot } = await this.#manifest
    const all = [...files, ...libs, ...optional, ...(snapshot ? [snapshot] : [])]
    const current = new Set(all.flatMap(listPieces).map(({ sha256 }) => this.#folder + sha256))
    for (const { url } of await cache.keys())
      if (url.startsWith(this.#folder) && !current.has(url)) await cache.delete(url)
  }
}

/** Plain HTTP has no cache, and a browser may refuse a frame its own. */
async function openCache(): Promise<Cache | null> {
  try {
    return await caches.open(LAB_CACHE_NAME)
  } catch {
    return null
  }
}
