import type { EmscriptenModule } from './image.ts'
import { writeMemory, type MemoryImage } from './memory-image.ts'

/**
 * Lets Pyodide restore what its header describes. The memory comes from the image, because Pyodide would copy all of
 * it.
 */
export function restoreSnapshot(module: EmscriptenModule, snapshot: MemoryImage): void {
  const { API } = module
  const { restoreSnapshot: restore } = API
  const used = module.HEAPU8.length
  module.growMemory(snapshot.size)
  API.restoreSnapshot = (head) => {
    if (getWasmTableLength(module) !== snapshot.tablePlaces)
      throw new Error('the memory snapshot is of another engine: its function table is laid out otherwise')
    const config = restore(head)
    writeMemory(snapshot, module.HEAPU8, used)
    return config
  }
}

export const getWasmTableLength = (module: EmscriptenModule): number =>
  (module['wasmTable'] as WebAssembly.Table).length
