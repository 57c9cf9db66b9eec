import { findChangedBlocks, writeBlocks, type ChangedBlocks } from './changed-blocks.ts'
import type { Instance } from './instance.ts'
import type { MemoryImage } from './memory-image.ts'
import { findEndOfUsed, replaceMemory } from './used-memory.ts'

/**
 * [C7] The memory of an interpreter at one moment: the snapshot from which it was restored, and the blocks that had
 * changed. The snapshot is in memory anyway.
 */
export class SavedMemory {
  readonly #image: Pick<MemoryImage, 'runs'>
  readonly #changed: ChangedBlocks
  /** The bytes that its program had. */
  readonly size: number

  /** `earlier`: another saved memory, with which this one shares its equal parts. */
  constructor(instance: Instance, image: MemoryImage | null, earlier?: SavedMemory) {
    const heap = instance.module.HEAPU8
    this.#image = image ?? { runs: [] }
    this.#changed = findChangedBlocks(this.#image, heap, findEndOfUsed(instance), earlier && earlier.#changed)
    this.size = instance.heap.size
  }

  parts(): Iterable<ArrayBufferView> {
    return this.#changed.values()
  }

  /** Whether an interpreter's memory has grown since. It never shrinks. */
  isOutgrownBy({ module }: Instance): boolean {
    return module.HEAPU8.length > this.size
  }

  /**
   * Restores the memory and zeroes any part that has grown since. Pages that were never used still take no memory of
   * the system.
   */
  putBack(instance: Instance): void {
    replaceMemory(instance, { size: this.size, runs: this.#image.runs })
    writeBlocks(this.#changed, instance.module.HEAPU8)
  }
}
