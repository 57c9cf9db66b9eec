import type { Instance } from './instance.ts'
import { changedPages, sharedPages, writeMemory, type MemoryImage } from './memory-image.ts'
import { findEndOfUsed } from './used-memory.ts'

/**
 * The memory of an interpreter at one moment: the snapshot from which it was restored, and the pages that had changed.
 * The snapshot is in memory anyway. The changed pages are about a tenth of the whole, and saving them takes half the
 * time of a full copy.
 */
export class SavedMemory {
  readonly #image: MemoryImage | null
  readonly #changed: Iterable<[offset: number, bytes: Uint8Array]>
  readonly #size: number

  /** `earlier`: the previous one of several saved memories that share equal pages; null for the first. */
  constructor(instance: Instance, image: MemoryImage | null, earlier?: SavedMemory | null) {
    const heap = instance.module.HEAPU8
    const used = findEndOfUsed(instance)
    this.#image = image
    if (earlier !== undefined) {
      const before = earlier && earlier.#changed
      this.#changed = sharedPages(image, heap, before instanceof Map ? before : new Map(), used)
    } else this.#changed = image ? changedPages(image, heap, used) : [[0, heap.slice()]]
    this.#size = heap.length
  }

  *parts(): Iterable<Uint8Array> {
    for (const [, bytes] of this.#changed) yield bytes
  }

  /** Whether an interpreter's memory has grown since. It never shrinks. */
  isOutgrownBy({ module }: Instance): boolean {
    return module.HEAPU8.length > this.#size
  }

  /**
   * Restores the memory and zeroes any part that has grown since. Pages that were never used still take no memory of
   * the system.
   */
  putBack(instance: Instance): void {
    const { module } = instance
    // A process that has ended is restored in another interpreter, whose memory may be smaller.
    if (this.#size > module.HEAPU8.length) module.growMemory(this.#size)
    const heap = module.HEAPU8
    if (this.#image) writeMemory(this.#image, heap, findEndOfUsed(instance))
    for (const [offset, bytes] of this.#changed) heap.set(bytes, offset)
    if (!this.#image) heap.fill(0, this.#size)
  }
}
