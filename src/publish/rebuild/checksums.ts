import fs from 'node:fs'
import path from 'node:path'
import { crc32 } from 'node:zlib'

/** A file's size and checksum; null if there is no such file. */
type Checksum = [size: number, crc: number] | null

/** By the files' paths in a folder. */
export type Checksums = Map<string, Checksum>

const chunk = Buffer.allocUnsafeSlow(256 * 1024)

/** CRC-32 finds edits and damage, and takes a fraction of the time that a hash of 100 MB does. */
export function checksumOf(file: string): Checksum {
  let descriptor: number | undefined
  try {
    descriptor = fs.openSync(file, 'r')
    let [size, crc] = [0, 0]
    for (let length; (length = fs.readSync(descriptor, chunk)) > 0; size += length)
      crc = crc32(chunk.subarray(0, length), crc)
    return [size, crc]
  } catch {
    return null
  } finally {
    if (descriptor !== undefined) fs.closeSync(descriptor)
  }
}

export const isIntact = (folder: string, checksums: Checksums): boolean =>
  [...checksums].every(([name, checksum]) => String(checksumOf(path.join(folder, name))) === String(checksum))
