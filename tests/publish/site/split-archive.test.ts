import * as fc from 'fast-check'
import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { splitArchive } from '../../../src/publish/site/split-archive.ts'

const NAMES = ['_pytest', 'a', 'a-1.dist-info', 'b.pyc', 'c', 'pygments', 'redis', 'z']
/** Python's io.DEFAULT_BUFFER_SIZE. */
const READ_AHEAD = 128 * 1024

it('[K33] the pieces make up the archive, and Python never reads ahead across one that may be missing', async () => {
  const file = fc.tuple(fc.constantFrom(...NAMES), fc.nat(3), fc.oneof(fc.nat(100), fc.nat(300_000)))
  await fc.assert(
    fc.property(fc.array(file, { maxLength: 12 }), (files) => {
      const entries = files.map(([top, n, size]) => [`${top}/${n}`, new Uint8Array(size).fill(n + 1)] as const)
      const zip = zipSync(Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1))), { level: 0, mtime: 1e12 })
      const pieces = splitArchive('site.zip', zip)
      const whole = new Uint8Array(zip.length)
      for (const { piece, bytes } of pieces) {
        let at = 0
        for (const [from, to] of piece.ranges) whole.set(bytes.subarray(at, (at += to - from)), from)
        expect(piece.isCommon === true || bytes.length > READ_AHEAD).toBe(true)
      }
      expect(Buffer.compare(whole, zip)).toBe(0)
      expect(pieces.reduce((sum, { bytes }) => sum + bytes.length, 0)).toBe(zip.length)
      expect(new Set(pieces.map(({ piece }) => piece.path)).size).toBe(pieces.length)
    }),
    { seed: 1, numRuns: 50 },
  )
})
