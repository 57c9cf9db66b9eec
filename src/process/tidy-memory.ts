import type { Instance } from './instance.ts'

/**
 * Cleans up memory that programs cannot see but that makes a snapshot larger. Called right before the snapshot is made.
 */
export function tidyMemory(instance: Instance): void {
  clearFreeMemory(instance)
  sortFrozen(instance)
}

/** C's own allocator. */
interface Allocator {
  _malloc(size: number): number
  _free(address: number): void
}

const MAX_BLOCK_BYTES = 8 * 1024 * 1024

/** Zeroes freed memory, which still has its old content: allocates all of it and frees it again. */
function clearFreeMemory({ module, heap }: Instance): void {
  const { _malloc: allocate, _free: free } = module as unknown as Allocator
  const moveEnd = (bytes: number): number => module._sbrk(bytes)
  const { limit } = heap
  const beyond = module.HEAPU8.length - moveEnd(0)
  // Reserves the memory after the used part, so that the allocator cannot extend into it.
  module.HEAPU8.fill(0, moveEnd(beyond))
  heap.limit = module.HEAPU8.length
  const taken: number[] = []
  for (let size = MAX_BLOCK_BYTES; size >= 8; size = size > 1024 ? size / 2 : size - 8) {
    for (let address = allocate(size); address !== 0; address = allocate(size)) {
      module.HEAPU8.fill(0, address, address + size)
      taken.push(address)
    }
  }
  for (const address of taken) free(address)
  moveEnd(-beyond)
  heap.limit = limit
}

/**
 * The size of CPython's PyGC_Head, which precedes each object that the garbage collector knows. It has pointers to the
 * next object and to the previous one, each with flags.
 */
const HEAD = 8
const FLAGS = 3

/**
 * Sorts the ring of frozen objects by address. The collector leaves them in any order and never visits them again. When
 * sorted, each object points to its neighbours, and pointer-compression.ts makes such pointers small.
 */
function sortFrozen({ py, module }: Instance): void {
  const words = new Uint32Array(module.HEAPU8.buffer)
  const start = (py.runPython("id(__import__('sys').modules)") as number) - HEAD
  const ring: number[] = []
  let at = start
  do {
    ring.push(at)
    const next = words[at >> 2]! & ~FLAGS
    if ((words[(next >> 2) + 1]! & ~FLAGS) !== at)
      throw new Error('the collector of this Python keeps its objects in another way')
    at = next
  } while (at !== start)
  ring.sort((a, b) => a - b)
  const link = (place: number, to: number): void => {
    words[place] = (words[place]! & FLAGS) | to
  }
  for (const [i, node] of ring.entries()) {
    link(node >> 2, ring[(i + 1) % ring.length]!)
    link((node >> 2) + 1, ring.at(i - 1)!)
  }
}
