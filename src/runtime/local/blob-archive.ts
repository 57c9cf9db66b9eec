import type { Archive } from '../../process/archive-pieces.ts'

/**
 * A read from a blob costs a message to the browser. The modules of a package lie side by side, so a block serves
 * several.
 */
const BLOCK = 128 * 1024
const KEPT_BLOCKS = 32

/** The blocks of all archives in this thread. The most recently used one is last. */
const blocks = new Map<string, Uint8Array>()
let archives = 0

/**
 * An archive that stays in its blob. The browser has those bytes anyway, and a lab reads few of them. `read` must
 * return at once.
 */
export function blobArchive(size: number, read: (from: number, to: number) => Uint8Array): Archive {
  const number = ++archives
  const blockAt = (start: number): Uint8Array => {
    const key = `${number} ${start}`
    const block = blocks.get(key) ?? read(start, Math.min(size, start + BLOCK))
    blocks.delete(key)
    blocks.set(key, block)
    if (blocks.size > KEPT_BLOCKS) blocks.delete(blocks.keys().next().value!)
    return block
  }
  return {
    // Emscripten's mmap copies an array itself if it needs all of it. With this length, it always asks for a part.
    length: Infinity,
    subarray(from, to) {
      const end = Math.min(to, size)
      const bytes = new Uint8Array(Math.max(0, end - from))
      for (let at = from; at < end; at += BLOCK - (at % BLOCK)) {
        const start = at - (at % BLOCK)
        bytes.set(blockAt(start).subarray(at - start, end - start), at - from)
      }
      return bytes
    },
  }
}
