import { verifyHash } from '../../lib/site-download.ts'
import { isSplitArchive } from '../../process/archive-pieces.ts'
import { LAZY_ARCHIVES, MORE_FILE, type ImageFile, type ImageManifest } from '../../process/image.ts'
import type { Download } from './download.ts'
import type { StoredFiles } from './stored-files.ts'

export interface Part {
  name: string
  blob: Promise<Blob>
}

export interface Packed {
  download: Download
  /** Whether the engine should send back what it has unpacked. */
  isWanted: Promise<boolean>
}

/** Some or all of the files one by one, and the others packed together. */
export interface Delivery {
  parts: Part[]
  packed?: Packed
}

interface Sources {
  stored: StoredFiles
  /** The snapshot that this browser has made, which takes the place of the site's. */
  ownSnapshot: Promise<Blob | null>
  download(files: ImageFile[]): Part[]
  /** Only for a site that has the files packed together. */
  downloadPacked?: (() => Download) | undefined
}

/** How many milliseconds a lab has for its start before downloaded files are hashed and stored. */
const STORE_AFTER_MS = 4000

const nameOf = ({ name, path }: ImageFile): string => name ?? path

/** [K50] The files that an engine needs to start. Once all are stored, engines get those, and the download is let go. */
export class FirstFiles {
  readonly #manifest: ImageManifest
  readonly #sources: Sources
  readonly #offered = new Set<string>()
  #delivery: Promise<Delivery>
  /** One file is stored at a time, because hashing reads it into memory. */
  #storing: Promise<unknown> = Promise.resolve()

  constructor(manifest: ImageManifest, sources: Sources) {
    this.#manifest = manifest
    this.#sources = sources
    this.#delivery = this.#findStored().then((stored) => stored ?? this.#download())
  }

  get delivery(): Promise<Delivery> {
    return this.#delivery
  }

  /** Stores a file if it is what the manifest lists. It may come from an engine, so neither argument is trusted. */
  async keep(name: unknown, content: unknown): Promise<void> {
    const file = this.#list().find((one) => nameOf(one) === name)
    if (!file || !(content instanceof Blob) || content.size !== file.size || this.#offered.has(file.path)) return
    this.#offered.add(file.path)
    const storing = this.#storing.then(() => this.#sources.stored.add(file, () => verifyHash(file, content)))
    this.#storing = storing
    if (!(await storing)) this.#offered.delete(file.path)
    const stored = storing === this.#storing && (await this.#findStored())
    if (stored) this.#delivery = Promise.resolve(stored)
  }

  /** The largest comes first. If it is requested first, the others arrive before it is complete. */
  #list(hasOwnSnapshot = false): ImageFile[] {
    const { files, libs, snapshot } = this.#manifest
    const later: string[] = [...LAZY_ARCHIVES, MORE_FILE]
    return [
      ...(snapshot && !hasOwnSnapshot ? [snapshot] : []),
      ...files.filter(({ path }) => !isSplitArchive(path) && !later.includes(path)),
      ...libs,
    ]
  }

  async #listOwn(): Promise<Part[]> {
    const own = await this.#sources.ownSnapshot
    return own ? [{ name: 'snapshot', blob: Promise.resolve(own) }] : []
  }

  /** Returns null unless all are stored. */
  async #findStored(): Promise<Delivery | null> {
    const own = await this.#listOwn()
    const files = this.#list(own.length > 0)
    const found = await Promise.all(files.map((file) => this.#sources.stored.find(file)))
    if (found.includes(null)) return null
    return { parts: [...files.map((file, i) => ({ name: nameOf(file), blob: Promise.resolve(found[i]!) })), ...own] }
  }

  async #download(): Promise<Delivery> {
    const own = await this.#listOwn()
    const download = this.#sources.downloadPacked?.()
    if (download) return { parts: own, packed: { download, isWanted: this.#sources.stored.hasRoom() } }
    const parts = this.#sources.download(this.#list(own.length > 0))
    const keepAll = async (): Promise<void> => {
      for (const { name, blob } of parts) void this.keep(name, await blob)
    }
    // Whoever waits for a part reports its failure.
    Promise.all(parts.map(({ blob }) => blob)).then(
      () => setTimeout(() => void keepAll(), STORE_AFTER_MS),
      () => {},
    )
    return { parts: [...parts, ...own] }
  }
}
