import { outOfMemory } from '../contract/machine-failure.ts'
import type { EmscriptenModule } from './image.ts'

/** A page of WebAssembly's memory. */
const PAGE = 65_536
/** Every engine can grow a memory to this size, if the machine has room. */
const ADDRESSABLE = 2 ** 31 - PAGE

/** Limits the memory of a program (SPEC P6). WebAssembly's memory grows and never shrinks. */
export class Heap {
  /** The limit in bytes. Beyond it, Python raises a MemoryError. */
  limit = Infinity
  /** Whether the program has asked for more than its limit. */
  isOver = false
  /** Whether the machine has refused memory that was within the limit. */
  wasRefused = false
  /** The limit during a single request. Emscripten adds up to a fifth to what is needed, but must not exceed this. */
  #most = Infinity

  /** Wraps the function by which C code asks for more memory. */
  watch(env: WebAssembly.ModuleImports): void {
    const resize = env['emscripten_resize_heap'] as (size: number) => boolean
    env['emscripten_resize_heap'] = (requested: number) => {
      const size = requested >>> 0
      if (size > this.limit) this.isOver = true
      this.#most = this.limit
      try {
        if (size > this.#most) return false
        const hasGrown = resize(requested)
        this.wasRefused ||= !hasGrown && size <= ADDRESSABLE
        return hasGrown
      } finally {
        this.#most = Infinity
      }
    }
  }

  bound(module: EmscriptenModule): void {
    const { memory, growMemory } = module
    const grow = memory.grow.bind(memory)
    memory.grow = (pages: number) => grow(Math.min(pages, Math.floor((this.#most - memory.buffer.byteLength) / PAGE)))
    // Emscripten's own function hides a failure.
    module.growMemory = (size) => {
      growMemory(size)
      if (memory.buffer.byteLength < size) throw outOfMemory()
    }
  }
}
