import fs from 'node:fs'
import path from 'node:path'
import { nameInSite, type SiteFile } from '../../lib/site-file.ts'
import { compressCached } from './compress.ts'
import type { Packing } from './packing.ts'

/** Copies a compressed file into a folder of a site, and returns the manifest's entry for it. */
export function storeAs<File extends SiteFile>(form: 'gz' | 'xz', from: string, folder: string, file: File): File {
  const entry = { ...file, [form]: fs.statSync(from).size }
  const target = path.join(folder, nameInSite(entry))
  fs.mkdirSync(path.dirname(target), { recursive: true })
  fs.copyFileSync(from, target)
  return entry
}

/** Like `storeAs`, for content that is yet to be compressed with gzip. */
export const storeGzipped = async <File extends SiteFile>(
  bytes: Uint8Array,
  folder: string,
  file: File,
  target: Packing['target'],
): Promise<File> => storeAs('gz', await compressCached(bytes, target === 'local' ? 'quick.gz' : 'gz'), folder, file)
