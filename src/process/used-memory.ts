import type { Instance } from './instance.ts'
import { PAGE } from './memory-image.ts'

/**
 * The address from which an interpreter's memory is still zero, which is about half of it. C's allocator never gives
 * memory back, so that is the end of its heap. Saving and restoring need not read the rest.
 */
export function findEndOfUsed({ module, linker }: Instance): number {
  // Before a restore, libraries are linked at their saved addresses, which may lie beyond the present heap.
  if (linker.libraries.length > 0) return module.HEAPU8.length
  return Math.min(Math.ceil((module._sbrk(0) >>> 0) / PAGE) * PAGE, module.HEAPU8.length)
}
