import type { Instance } from './instance.ts'
import { PAGE, runsOf, writeMemory, type MemoryImage } from './memory-image.ts'

/**
 * The address from which an interpreter's memory is still zero, which is about half of it. C's allocator never gives
 * memory back, so that is the end of its heap. Saving and restoring need not read the rest.
 */
export function findEndOfUsed({ module, linker }: Instance): number {
  // Before a restore, libraries are linked at their saved addresses, which may lie beyond the present heap.
  if (linker.libraries.length > 0) return module.HEAPU8.length
  return Math.min(Math.ceil((module._sbrk(0) >>> 0) / PAGE) * PAGE, module.HEAPU8.length)
}

/** Gives an interpreter the size and the content of an image, and zeroes whatever else its program has used. */
export function replaceMemory(instance: Instance, image: Pick<MemoryImage, 'size' | 'runs'>): void {
  const used = findEndOfUsed(instance)
  instance.heap.resize(image.size)
  writeMemory(image, instance.module.HEAPU8, used)
}

/** Copies one interpreter's memory straight into another's. */
export function copyMemory(from: Instance, to: Instance): void {
  replaceMemory(to, { size: from.heap.size, runs: runsOf(from.module.HEAPU8.subarray(0, findEndOfUsed(from))) })
}
