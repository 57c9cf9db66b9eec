import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import { zstdDecompressSync } from 'node:zlib'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { swapNearPointers } from '../../../process/pointer-compression.ts'
import { UsageError } from '../../../contract/usage-error.ts'
import { joinSources } from '../../../publish/site/split-sources.ts'
import { renameWithRetry } from '../../../course/lesson/rename-with-retry.ts'
import { sha256 } from '../../../node/system/files.ts'
import { INCOMPLETE, isUnpacked, type PackedFile } from './contents.ts'

/**
 * Writes the files that `folder` lacks, from the archives of the package in `root`. Each file appears at once and
 * whole. So processes that do this at the same time need no lock, and one that was killed has lost only one file.
 */
export async function unpack(root: string, files: readonly PackedFile[], folder: string): Promise<void> {
  const lastUse = new Map(files.flatMap((file) => file.slices.map(({ archive }) => [archive, file])))
  const archives = new Map<string, Uint8Array>()
  const written: string[] = []
  try {
    for (const file of files) {
      if (isUnpacked(file, folder)) continue
      const slices: Uint8Array[] = []
      for (const { archive, offset, length } of file.slices) {
        if (!archives.has(archive)) archives.set(archive, await decompress(path.join(root, archive)))
        slices.push(archives.get(archive)!.subarray(offset, offset + length))
        if (lastUse.get(archive) === file) archives.delete(archive)
      }
      const bytes = restore(file, slices)
      if (sha256(bytes) !== file.sha256) throw damaged(root, `${file.path} has the wrong checksum`)
      if (write(file, bytes, folder)) written.push(file.path)
    }
  } catch (error) {
    // Do not leave the disk full.
    for (const name of written) fs.rmSync(path.join(folder, name), { force: true })
    throw error
  }
}

const damaged = (place: string, reason: string): UsageError =>
  new UsageError(`${place} is damaged (${reason}). Uninstall Faultline, and install it again.`)

async function decompress(archive: string): Promise<Uint8Array> {
  try {
    const bytes = fs.readFileSync(archive)
    if (archive.endsWith('.zst')) return zstdDecompressSync(bytes)
    const { XzReadableStream } = (await import('xz-decompress')).default
    return await buffer(new XzReadableStream(new Blob([bytes]).stream()))
  } catch (error) {
    throw damaged(archive, getErrorMessage(error))
  }
}

function restore({ form }: PackedFile, slices: Uint8Array[]): Uint8Array {
  if (form === undefined) return slices[0]!
  if (form.kind === 'split-sources') return joinSources(slices[0]!, slices[1]!)
  // A copy, because the words of a snapshot have to be aligned.
  const bytes = new Uint8Array(slices[0]!)
  swapNearPointers(bytes)
  return bytes
}

/** Returns false if another process was faster. Windows could not replace the file while that one reads it. */
function write(file: PackedFile, bytes: Uint8Array, folder: string): boolean {
  const [temp, target] = [path.join(folder, INCOMPLETE, randomUUID()), path.join(folder, file.path)]
  for (const one of [temp, target]) fs.mkdirSync(path.dirname(one), { recursive: true })
  try {
    fs.writeFileSync(temp, bytes)
    if (isUnpacked(file, folder)) return false
    renameWithRetry(temp, target)
    return true
  } finally {
    fs.rmSync(temp, { force: true })
  }
}
