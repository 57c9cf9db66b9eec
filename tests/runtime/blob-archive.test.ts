import { expect, it, vi } from 'vitest'
import { BLOCK, blobArchive } from '../../src/runtime/local/blob-archive.ts'

const CONTENT = Uint8Array.from({ length: 3 * BLOCK + 10 }, (_, i) => i % 251)

it('[K51] reads each block of its blob once, and only when a program needs it', () => {
  const read = vi.fn((from: number, to: number) => CONTENT.slice(from, to))
  const archive = blobArchive(CONTENT.length, read)
  expect(read).not.toHaveBeenCalled()
  archive.subarray(BLOCK, BLOCK + 2)
  archive.subarray(BLOCK + 5, 2 * BLOCK)
  expect(read.mock.calls).toEqual([[BLOCK, 2 * BLOCK]])
})

it.each([
  [0, 2],
  [BLOCK - 1, 2 * BLOCK + 1],
  [3 * BLOCK - 3, Infinity],
  [7, 7],
  [4 * BLOCK, 5 * BLOCK],
])('[K51] has the bytes from %d to %d', (from, to) => {
  const archive = blobArchive(CONTENT.length, (start, end) => CONTENT.slice(start, end))
  expect(Buffer.compare(archive.subarray(from, to), CONTENT.subarray(from, to))).toBe(0)
})
