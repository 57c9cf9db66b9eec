import { scatteredArchive, type Archive } from '../../process/archive-pieces.ts'

/** Large enough that a package takes few reads, each of which takes the browser a millisecond or more. */
export const BLOCK = 512 * 1024

/**
 * [K51] An archive that stays in its blob, because a lab reads little of it. This thread keeps a copy of each block
 * that has been read, since every start imports the same modules again. `read` must return at once.
 */
export function blobArchive(length: number, read: (from: number, to: number) => Uint8Array): Archive {
  const blocks: Uint8Array[] = []
  return scatteredArchive(length, (target, from) => {
    const to = from + target.length
    for (let at = from; at < to;) {
      const index = Math.floor(at / BLOCK)
      const start = index * BLOCK
      target.set((blocks[index] ??= read(start, start + BLOCK)).subarray(at - start, to - start), at - from)
      at = start + BLOCK
    }
  })
}
