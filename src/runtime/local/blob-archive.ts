import type { Archive } from '../../process/archive-pieces.ts'

/**
 * An archive that stays in its blob until it is first read, because a lab reads few of them. From then on this thread
 * keeps a copy: a read from a blob takes the browser milliseconds, and every start imports the same modules again.
 * `read` must return at once.
 */
export function blobArchive(length: number, read: () => Uint8Array): Archive {
  let bytes: Uint8Array | undefined
  return { length, subarray: (from, to) => (bytes ??= read()).subarray(from, to) }
}
