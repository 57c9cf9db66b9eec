import { readSnapshot } from '../../process/memory-image.ts'

/**
 * Replaces each page of a snapshot's extension by its difference (XOR) from the snapshot's page at the same address,
 * in place. Most such pages differ only in a few reference counts, so the result is mostly zeros. Applying the function
 * twice restores the original.
 */
export function swapDifferences(extension: Uint8Array, snapshot: Uint8Array): void {
  const bases = readSnapshot(snapshot).runs
  for (const run of readSnapshot(extension).runs) {
    for (const base of bases) {
      const [begin, end] = [Math.max(run.begin, base.begin), Math.min(run.end, base.end)]
      for (let at = begin; at < end; at++) run.bytes[at - run.begin]! ^= base.bytes[at - base.begin]!
    }
  }
}
