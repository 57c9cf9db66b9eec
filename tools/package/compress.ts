import fs from 'node:fs'
import path from 'node:path'
import zlib from 'node:zlib'
import { CONTENTS, type Contents, type PackedFile } from '../../src/cli/installed/packed/contents.ts'
import { listFiles, sha256, writeAtomic } from '../../src/node/system/files.ts'
import { addSiteArchives, type Stored } from './site-archives.ts'

export interface Compression {
  /** The level of the xz files that sites need, 0 to 9. Without it, the package has none of them. */
  xz?: number
  /** The level for all other files, 1 to 19. */
  zstd: number
}

/** For a package that people download. */
export const BEST_COMPRESSION: Compression = { xz: 6, zstd: 19 }
/** For a package that is installed where it is made. This takes seconds instead of minutes. */
export const FAST_COMPRESSION: Compression = { zstd: 3 }

/** Replaces the sandbox, the page and the database in a package's folder by archives, which have each content only once. */
export async function compressPackage(folder: string, { xz, zstd }: Compression): Promise<void> {
  const stored = xz === undefined ? new Map<string, Stored>() : await addSiteArchives(folder, xz)
  const image = addArchive(folder, 'packed/sandbox.zst', ['public'], stored, zstd)
  // Swagger UI and ReDoc are in both folders, in nearly the same form.
  const pages = addArchive(folder, 'packed/page.zst', ['pages', 'site'], stored, zstd)
  const isOfSite = (file: PackedFile): boolean => file.path.startsWith('site/')
  const contents: Contents = {
    sandbox: [...image, ...pages.filter((file) => !isOfSite(file))],
    page: pages.filter(isOfSite),
    database: addArchive(folder, 'packed/database.zst', ['pglite'], stored, zstd),
  }
  writeAtomic(path.join(folder, CONTENTS), JSON.stringify(contents))
}

/** Replaces some subfolders by an archive of those files that are not `stored` yet. Returns all of their files. */
function addArchive(
  folder: string,
  archive: string,
  tops: string[],
  stored: Map<string, Stored>,
  level: number,
): PackedFile[] {
  const names = tops.flatMap((top) => listFiles(path.join(folder, top)).map((name) => `${top}/${name}`))
  const added: Buffer[] = []
  let offset = 0
  const files = names.map((name): PackedFile => {
    const bytes = fs.readFileSync(path.join(folder, name))
    const hash = sha256(bytes)
    if (!stored.has(hash)) {
      stored.set(hash, { slices: [{ archive, offset, length: bytes.length }] })
      added.push(bytes)
      offset += bytes.length
    }
    return { path: name, size: bytes.length, sha256: hash, ...stored.get(hash)! }
  })
  writeAtomic(path.join(folder, archive), compress(Buffer.concat(added), level))
  for (const top of tops) fs.rmSync(path.join(folder, top), { recursive: true })
  return files
}

/** Finds repetitions across files, up to 128 MiB apart. A decoder takes no larger window by default. */
function compress(bytes: Uint8Array, level: number): Uint8Array {
  const { ZSTD_c_compressionLevel, ZSTD_c_windowLog, ZSTD_c_enableLongDistanceMatching } = zlib.constants
  return zlib.zstdCompressSync(bytes, {
    pledgedSrcSize: bytes.length,
    params: { [ZSTD_c_compressionLevel]: level, [ZSTD_c_windowLog]: 27, [ZSTD_c_enableLongDistanceMatching]: 1 },
  })
}
