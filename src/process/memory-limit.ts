import { outOfMemory } from '../contract/machine-failure.ts'
import type { EmscriptenModule } from './image.ts'

/** A page of WebAssembly's memory. */
const PAGE = 65_536
/** Every engine can grow a memory to this size, if the machine has room. */
const ADDRESSABLE = 2 ** 31 - PAGE

/** As in Emscripten, a memory grows by a fifth, or by less if the machine refuses that, but not far beyond the request. */
const GROWTH = [0.2, 0.1, 0.05]
const MAX_SURPLUS = 96 * 2 ** 20

/** How many times as much memory as its program starts with an interpreter may have. */
const MAX_OVERSIZE = 1.5

/** [P90] Whether an interpreter with `bytes` of memory would waste too much on a program that starts with `size`. */
export const isOversized = (bytes: number, size: number): boolean => bytes > MAX_OVERSIZE * size

/**
 * Limits the memory of a program (SPEC P6). WebAssembly's memory grows and never shrinks, so an interpreter may have
 * more than its present program. That part is hidden from the program, which therefore reaches its limit at the same
 * point in every interpreter (P90).
 */
export class Heap {
  /** The limit in bytes. Beyond it, Python raises a MemoryError. */
  limit = Infinity
  /** Whether the program has asked for more than its limit. */
  isOver = false
  /** Whether the machine has refused memory that was within the limit. */
  wasRefused = false
  /** Called with the bytes by which the interpreter's memory has grown. */
  onGrowth = (_bytes: number): void => {}
  /** Missing while the interpreter starts. */
  #module: EmscriptenModule | undefined
  #hiddenBytes = 0

  /** The bytes that the program has. It keeps them even if its limit is lowered. */
  get size(): number {
    return this.#module!.HEAPU8.length - this.#hiddenBytes
  }

  /** Gives the program exactly this much memory. After a reduction, the memory's content has to be restored. */
  resize(size: number): void {
    const module = this.#module!
    if (size > module.HEAPU8.length) module.growMemory(size)
    this.#hiddenBytes = module.HEAPU8.length - size
  }

  /** Wraps the function that C code calls before each move of its heap's end (tools/sandbox/ask-for-memory.ts). */
  watch(env: WebAssembly.ModuleImports): void {
    const own = env['emscripten_resize_heap'] as (end: number) => boolean
    env['emscripten_resize_heap'] = (end: number) => (this.#module ? this.#grant(end >>> 0) : own(end))
  }

  bound(module: EmscriptenModule): void {
    this.#module = module
    const { growMemory } = module
    // Emscripten's own function hides a failure.
    module.growMemory = (size) => {
      const before = module.HEAPU8.length
      growMemory(size)
      this.onGrowth(module.HEAPU8.length - before)
      if (module.HEAPU8.length < size) throw outOfMemory()
    }
  }

  #grant(end: number): boolean {
    const { size } = this
    if (end <= size) return true
    const most = Math.floor(this.limit / PAGE) * PAGE
    if (end > most) {
      this.isOver = true
      return false
    }
    for (const growth of GROWTH) {
      const wanted = Math.max(end, Math.min(size * (1 + growth), end + MAX_SURPLUS))
      try {
        this.resize(Math.min(Math.ceil(wanted / PAGE) * PAGE, most))
        return true
      } catch {
        // The machine may have room for less.
      }
    }
    this.wasRefused ||= end <= ADDRESSABLE
    return false
  }
}
