import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Instance } from '../../src/process/instance.ts'
import { PAGE, type MemoryImage } from '../../src/process/memory-image.ts'
import { Heap } from '../../src/process/memory-limit.ts'
import { SavedMemory } from '../../src/process/saved-memory.ts'

/** Six pages. The second and third were not zero when the snapshot was made. */
const IMAGE: MemoryImage = {
  size: 6 * PAGE,
  tablePlaces: 0,
  head: new Uint8Array(),
  runs: [{ begin: PAGE, end: 3 * PAGE, bytes: new Uint8Array(2 * PAGE).fill(7) }],
}

/** Returns an interpreter with this many pages, in the state of the snapshot. */
function fresh(pages: number): { instance: Instance; heap(): Uint8Array } {
  const module = {
    HEAPU8: new Uint8Array(pages * PAGE),
    _sbrk: () => module.HEAPU8.length,
    growMemory(size: number) {
      module.HEAPU8 = new Uint8Array(size)
    },
  }
  const heap = new Heap()
  heap.bound(module as unknown as Instance['module'])
  module.HEAPU8.fill(7, PAGE, 3 * PAGE)
  return { instance: { module, heap, linker: { libraries: [] } } as unknown as Instance, heap: () => module.HEAPU8 }
}

/** Writes a byte into each of these pages. */
const write = (heap: Uint8Array, ...pages: number[]): void => {
  for (const page of pages) heap[page * PAGE + 5]! += 1
}

describe.each([
  ['as what differs from the snapshot', IMAGE],
  ['whole, where there is none', null],
])('[C1] memory is kept %s', (_how, image) => {
  it('and comes back, whatever was written since', () => {
    const { instance, heap } = fresh(6)
    write(heap(), 0, 2, 5)
    const then = heap().slice()
    const saved = new SavedMemory(instance, image)
    write(heap(), 0, 1, 2, 3, 4, 5)
    saved.putBack(instance)
    expect(heap()).toEqual(then)
  })

  it('and what has grown since is zero', () => {
    const small = fresh(6)
    const saved = new SavedMemory(small.instance, image)
    const large = fresh(8)
    write(large.heap(), 3, 6, 7)
    saved.putBack(large.instance)
    expect(large.heap()).toEqual(fresh(8).heap())
  })

  it('and an interpreter that has never grown so far grows', () => {
    const large = fresh(8)
    write(large.heap(), 7)
    const saved = new SavedMemory(large.instance, image)
    const small = fresh(6)
    saved.putBack(small.instance)
    expect(small.heap()).toEqual(large.heap())
  })
})

const bytesOf = (...saved: SavedMemory[]): number =>
  [...new Set(saved.flatMap((one) => [...one.parts()]))].reduce((sum, { byteLength }) => sum + byteLength, 0)

describe('[C7] differences', () => {
  /** A run of blocks has two words besides its content. */
  const [BLOCK, HEAD] = [64, 8]

  it('take one block for a changed byte, and hardly more than a page for a changed page', () => {
    const { instance, heap } = fresh(6)
    write(heap(), 0, 2, 5)
    expect(bytesOf(new SavedMemory(instance, IMAGE))).toBe(3 * (HEAD + BLOCK))
    heap().fill(1)
    expect(bytesOf(new SavedMemory(instance, IMAGE))).toBe(6 * (HEAD + PAGE))
  })

  it('are shared with an earlier checkpoint, in the pages that have not changed since', () => {
    const { instance, heap } = fresh(6)
    write(heap(), 0, 2, 5)
    const first = new SavedMemory(instance, IMAGE)
    write(heap(), 2)
    expect(bytesOf(first, new SavedMemory(instance, IMAGE, first))).toBe(4 * (HEAD + BLOCK))
  })

  it('restore every checkpoint of a series exactly, wherever the changes begin and end', () => {
    const fill = fc.record({
      value: fc.constantFrom(0, 7, 255),
      from: fc.nat(6 * PAGE),
      length: fc.oneof(fc.nat(3 * BLOCK), fc.nat(2 * PAGE)),
    })
    const holds = fc.property(fc.array(fc.array(fill)), (series) => {
      const { instance, heap } = fresh(6)
      const kept: { saved: SavedMemory; bytes: Uint8Array }[] = []
      for (const fills of series) {
        for (const { value, from, length } of fills) heap().fill(value, from, from + length)
        kept.push({ saved: new SavedMemory(instance, IMAGE, kept.at(-1)?.saved), bytes: heap().slice() })
      }
      return kept.every(({ saved, bytes }) => {
        saved.putBack(instance)
        return Buffer.compare(heap(), bytes) === 0
      })
    })
    return fc.assert(holds, { seed: 1 })
  })
})
