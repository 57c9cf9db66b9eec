import { expect, it, vi } from 'vitest'
import { blobArchive } from '../../src/runtime/local/blob-archive.ts'

it('reads its blob once, and only when a program needs it', () => {
  const read = vi.fn(() => Uint8Array.of(1, 2, 3, 4))
  const archive = blobArchive(4, read)
  expect(read).not.toHaveBeenCalled()
  expect([[...archive.subarray(0, 2)], [...archive.subarray(3, 10)]]).toEqual([[1, 2], [4]])
  expect(read).toHaveBeenCalledOnce()
})
