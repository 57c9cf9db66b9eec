import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import zlib from 'node:zlib'
import { listFiles, sha256, writeAtomic } from '../../node/system/files.ts'
import { CACHE } from '../../node/system/paths.ts'

const gzip = promisify(zlib.gzip)
const brotli = promisify(zlib.brotliCompress)
const COMPRESSED_ALREADY = /\.(woff2?|png|jpe?g|webp|avif|zip|gz|br|xz)$/
/** Large files that few visits load. The site has no room for a second copy of them. */
const SELDOM_LOADED = /^(host[\\/]|THIRD-PARTY-NOTICES|assets[\\/]_virtual_lesson-search)/
const MIN_COMPRESSED_FILE_BYTES = 1024
/** Brotli's best levels take minutes for a few percent (65 MB of snapshot: 0.8 s at 5, 15 s at 9). */
const brotliLevel = (size: number): number => (size > 4_000_000 ? 5 : size > 500_000 ? 9 : 11)
/** Part of a cached file's name. Change it together with the levels. */
const LEVELS = 3
const KEPT = path.join(CACHE, 'compressed')

export type Encoding = 'gz' | 'br'

const encoders = {
  'quick.gz': (bytes: Uint8Array) => gzip(bytes, { level: 6 }),
  gz: (bytes: Uint8Array) => gzip(bytes, { level: 9 }),
  br: (bytes: Uint8Array) =>
    brotli(bytes, {
      params: {
        [zlib.constants.BROTLI_PARAM_QUALITY]: brotliLevel(bytes.length),
        [zlib.constants.BROTLI_PARAM_LGWIN]: 24,
        [zlib.constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
      },
    }),
}

/**
 * Compresses the bytes, and returns the file that has the result. It is cached by content, so that an unchanged
 * interpreter is not compressed again at each build.
 */
export async function compressCached(bytes: Uint8Array, encoding: keyof typeof encoders): Promise<string> {
  const kept = path.join(KEPT, `${sha256(bytes)}.${LEVELS}.${encoding}`)
  if (!fs.existsSync(kept)) writeAtomic(kept, await encoders[encoding](bytes))
  return kept
}

/** Writes compressed variants beside the page's scripts and other text, for hosts that serve them (ours does). */
export async function addVariants(folder: string, encodings: readonly Encoding[]): Promise<void> {
  const files = listFiles(folder)
    .filter((name) => !COMPRESSED_ALREADY.test(name) && path.basename(name) !== 'manifest.json')
    .filter((name) => !SELDOM_LOADED.test(name))
    .map((name) => path.join(folder, name))
  // All at once, because zlib uses its own threads.
  await Promise.all(
    files.flatMap((file) => {
      const content = fs.readFileSync(file)
      return (content.length < MIN_COMPRESSED_FILE_BYTES ? [] : encodings).map(async (encoding) => {
        const variant = await compressCached(content, encoding)
        // A server may be running, and must never send half a file.
        if (fs.statSync(variant).size < content.length) writeAtomic(`${file}.${encoding}`, fs.readFileSync(variant))
      })
    }),
  )
}
