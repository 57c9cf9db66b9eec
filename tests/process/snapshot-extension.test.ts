import { expect, it } from 'vitest'
import { sha256 } from '../../src/node/system/files.ts'
import { PAGE, readSnapshot, writeMemory } from '../../src/process/memory-image.ts'
import { fingerprint, makeExtension, readExtension } from '../../src/process/snapshot-extension.ts'
import { pool } from './sandbox.ts'

it('an extension holds mostly zeros, and gives every reader the memory from which it was made', async () => {
  const { instance } = await pool.take()
  const first = pool.snapshot!
  const base = fingerprint(instance, first)
  const packed = makeExtension(instance, first, ['colorsys'], base)
  const pages = Buffer.concat(readSnapshot(packed).runs.map(({ bytes }) => bytes))
  expect(pages.length).toBeGreaterThan(10 * PAGE)
  expect(pages.filter((byte) => byte === 0).length / pages.length).toBeGreaterThan(0.8)

  expect(readExtension(packed, base + 1, first)).toBeNull()
  for (const reader of ['first', 'second']) {
    const { image } = readExtension(packed, base, first)!
    const heap = new Uint8Array(image.size)
    writeMemory(image, heap)
    expect(sha256(heap), reader).toBe(sha256(instance.module.HEAPU8))
  }
})
