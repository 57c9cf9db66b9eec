import { readSnapshot } from './memory-image.ts'

/**
 * Makes pointers to nearby data compress better by replacing addresses with distances. Neighbours in a list, for
 * example, all have different addresses but similar distances. Each distance is swapped with a value that hardly ever
 * occurs in memory, so applying the function twice restores the original.
 */
const REACH = 1024
const DISTANCES = 0xc300_0000

/** Changes a packed snapshot in place: the words that end after its first `from` bytes, and within its first `to`. */
export function swapNearPointers(snapshot: Uint8Array, from = 0, to = snapshot.length): void {
  for (const { begin, bytes } of readSnapshot(snapshot).runs) {
    const words = new Uint32Array(bytes.buffer, bytes.byteOffset, bytes.length >> 2)
    const offset = bytes.byteOffset - snapshot.byteOffset
    const past = Math.min(words.length, (to - offset) >> 2)
    for (let i = Math.max(0, (from - offset) >> 2); i < past; i++) {
      const word = words[i]!
      const lowest = Math.max(0, begin + 4 * i - REACH)
      if (word >= lowest && word < lowest + 2 * REACH) words[i] = word - lowest + DISTANCES
      else if (word >= DISTANCES && word < DISTANCES + 2 * REACH) words[i] = word - DISTANCES + lowest
    }
  }
}
