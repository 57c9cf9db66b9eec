import { Gunzip, unzipSync } from 'fflate'
import type { Refusal } from '../resolve.ts'
import { filesOfSource } from '../source-archive.ts'
import { extractWheelFiles } from '../wheel.ts'
import { USE_ANOTHER, type Candidate } from './choose-file.ts'

/** The most bytes that the files of one package may have. */
const MAX_UNPACKED_BYTES = 100e6
/** gzip expands its input at most a thousandfold, so a slice of this size is safe to unpack. */
const SLICE = 16_384

/** Returns the files that a download installs. None of its code is run. */
export async function unpack(bytes: Uint8Array, file: Candidate): Promise<Map<string, Uint8Array> | Refusal> {
  try {
    if (unpackedSize(bytes) > MAX_UNPACKED_BYTES)
      return {
        reason: `is too large for the page: it unpacks to more than ${MAX_UNPACKED_BYTES / 1e6} MB. ${USE_DOCKER}`,
      }
    if (file.kind !== 'source') return extractWheelFiles(bytes)
    const files = await filesOfSource(bytes)
    return files instanceof Map ? files : { reason: `${files.reason}. ${USE_ANOTHER}` }
  } catch {
    return { reason: `was not installed: ${file.filename} is damaged. Ask for another version` }
  }
}

export const USE_DOCKER = 'Download the project and run it with Docker'

/** Stops counting once the limit is passed. */
function unpackedSize(bytes: Uint8Array): number {
  let size = 0
  if (bytes[0] === 0x50 && bytes[1] === 0x4b) {
    unzipSync(bytes, {
      filter(entry) {
        size += Math.max(entry.originalSize, entry.size)
        return false
      },
    })
    return size
  }
  const gunzip = new Gunzip((part) => void (size += part.length))
  for (let at = 0; at < bytes.length && size <= MAX_UNPACKED_BYTES; at += SLICE)
    gunzip.push(bytes.subarray(at, at + SLICE), at + SLICE >= bytes.length)
  return size
}
