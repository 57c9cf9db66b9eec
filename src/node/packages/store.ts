import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { sha256, writeAtomic } from '../system/files.ts'
import type { Distribution } from '../../lab/packages/resolve.ts'
import { PACKAGES_ROOT } from '../../process/image.ts'
import { formatPinKey, type Pin } from '../../lab/packages/lock.ts'
import { extractWheelFiles, readArchiveMetadata, readInstalledMetadata } from '../../lab/packages/wheel.ts'
import { buildPackageArchive } from './archive.ts'

/** A package that is stored on this machine. */
export interface StoredPackage extends Distribution {
  /** The package's key in Lab.packages. */
  key: string
  archive: Uint8Array
  sha256: string
}

/** Stores the packages that projects have asked for. Each is fetched once. */
export class PackageStore {
  readonly #folder: string
  constructor(folder: string) {
    this.#folder = folder
  }

  has(pin: Pin): boolean {
    return existsSync(this.#fileOf(pin))
  }

  async get(pin: Pin): Promise<StoredPackage | null> {
    const archive = await readFile(this.#fileOf(pin)).catch(() => null)
    return archive && storedAs(pin, new Uint8Array(archive))
  }

  /** Adds a fetched wheel, or another file of the index together with the files to install from it. */
  async add(
    fetched: Uint8Array,
    files: ReadonlyMap<string, Uint8Array> = extractWheelFiles(fetched),
  ): Promise<StoredPackage> {
    const pin = { ...readInstalledMetadata(files), sha256: sha256(fetched) }
    // Compiling takes long, and another project may have fetched the same file.
    const known = await this.get(pin)
    if (known) return known
    const archive = await buildPackageArchive(files, `${PACKAGES_ROOT}/${formatPinKey(pin)}`)
    writeAtomic(this.#fileOf(pin), archive)
    return storedAs(pin, archive)
  }

  #fileOf(pin: Pin): string {
    return path.join(this.#folder, `${formatPinKey(pin)}.zip`)
  }
}

const storedAs = (pin: Pin, archive: Uint8Array): StoredPackage => ({
  ...readArchiveMetadata(archive),
  key: formatPinKey(pin),
  archive,
  sha256: pin.sha256,
})
