import type { Engine } from './trim-engine.ts'

/** The whole of `emscripten_get_heap_size`: its length, no locals, and `memory.size << 16`. Only `sbrk` and `brk` call it. */
const HEAP_SIZE = Buffer.of(0x07, 0x00, 0x3f, 0x00, 0x41, 0x10, 0x74, 0x0b)
/** The same with `i32.const 0` for `memory.size`. */
const NO_SIZE = HEAP_SIZE.with(2, 0x41)

const RESIZE = /(?<=function _emscripten_resize_heap\(requestedSize\)\{requestedSize>>>=0;var oldSize=HEAPU8\.length;)/

/**
 * Makes C's allocator ask JavaScript before each extension of its heap. Otherwise it would ask only beyond the end of
 * the memory, and src/process/memory-limit.ts could not hide what an earlier program has added to that.
 */
export function askForMemory({ glue, wasm }: Engine): Engine {
  const code = Buffer.from(wasm)
  const at = code.indexOf(HEAP_SIZE)
  if (at < 0 || at !== code.lastIndexOf(HEAP_SIZE) || !RESIZE.test(glue))
    throw new Error('this Pyodide grows its memory in another way: see tools/sandbox/ask-for-memory.ts')
  code.set(NO_SIZE, at)
  return { glue: glue.replace(RESIZE, 'if(requestedSize<=oldSize)return true;'), wasm: code }
}
