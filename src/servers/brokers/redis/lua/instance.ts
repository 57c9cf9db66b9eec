/** The parts of Lua 5.1's C API, and of Emscripten's, that are used here. `state` and texts are addresses. */
export interface LuaApi {
  memory: WebAssembly.Memory
  __indirect_function_table: WebAssembly.Table
  __wasm_call_ctors(): void
  emscripten_stack_init(): void
  emscripten_stack_get_base(): number
  emscripten_stack_get_end(): number
  stackSave(): number
  stackRestore(pointer: number): void
  setThrew(threw: number, value: number): void
  malloc(size: number): number
  free(address: number): void
  luaL_newstate(): number
  luaL_openlibs(state: number): void
  luaL_loadbuffer(state: number, text: number, length: number, name: number): number
  luaL_where(state: number, level: number): void
  lua_checkstack(state: number, more: number): number
  lua_concat(state: number, count: number): void
  lua_createtable(state: number, items: number, fields: number): void
  lua_error(state: number): never
  lua_gettop(state: number): number
  lua_next(state: number, index: number): number
  lua_pcall(state: number, args: number, results: number, handler: number): number
  lua_pushboolean(state: number, value: number): void
  lua_pushcclosure(state: number, slot: number, upvalues: number): void
  lua_pushlightuserdata(state: number, address: number): void
  lua_pushlstring(state: number, text: number, length: number): void
  lua_pushnil(state: number): void
  lua_pushnumber(state: number, value: number): void
  lua_rawget(state: number, index: number): void
  lua_rawset(state: number, index: number): void
  lua_sethook(state: number, slot: number, mask: number, count: number): void
  lua_settop(state: number, index: number): void
  lua_toboolean(state: number, index: number): number
  lua_tolstring(state: number, index: number, length: number): number
  lua_tonumber(state: number, index: number): number
  lua_topointer(state: number, index: number): number
  lua_type(state: number, index: number): number
}

const MAX_MEMORY_BYTES = 128 * 1024 * 1024
const PAGE = 65_536
/** Unwinds the stack for C's longjmp, with which Lua raises errors. */
const LONGJMP = Symbol('longjmp')

/**
 * Makes an instance of the interpreter. It gets memory and nothing else: files, clocks and processes, which C's library
 * imports, end the script.
 */
export function instantiate(module: WebAssembly.Module): LuaApi {
  const given: Record<string, (...args: number[]) => unknown> = {
    invoke_vii(slot: number, first: number, second: number) {
      const stack = api.stackSave()
      try {
        ;(api.__indirect_function_table.get(slot) as (a: number, b: number) => void)(first, second)
      } catch (error) {
        if (error !== LONGJMP) throw error
        api.stackRestore(stack)
        api.setThrew(1, 0)
      }
    },
    _emscripten_throw_longjmp() {
      throw LONGJMP
    },
    emscripten_memcpy_js: (to: number, from: number, length: number) =>
      void new Uint8Array(api.memory.buffer).copyWithin(to, from, from + length),
    emscripten_resize_heap(size: number) {
      if (size >>> 0 > MAX_MEMORY_BYTES) return 0
      api.memory.grow(Math.ceil((Math.min(MAX_MEMORY_BYTES, 2 * size) - api.memory.buffer.byteLength) / PAGE))
      return 1
    },
    environ_sizes_get(count: number, size: number) {
      for (const address of [count, size]) new DataView(api.memory.buffer).setUint32(address, 0)
      return 0
    },
    environ_get: () => 0,
  }
  const imports: Record<string, WebAssembly.ModuleImports> = {}
  for (const { module: from, name } of WebAssembly.Module.imports(module))
    (imports[from] ??= {})[name] = given[name] ?? refuse(name)
  const api = new WebAssembly.Instance(module, imports).exports as unknown as LuaApi
  api.emscripten_stack_init()
  api.__wasm_call_ctors()
  return api
}

const refuse = (name: string) => (): never => {
  throw new WebAssembly.RuntimeError(`${name} is not available`)
}

const I32 = 0x7f
const section = (id: number, ...content: number[]): number[] => [id, content.length, ...content]

/** Makes a function callable from C, and returns its slot. All of its parameters and results are of the type `int`. */
export function registerCallback(
  api: LuaApi,
  parameters: number,
  results: number,
  call: (state: number) => unknown,
): number {
  const types = (count: number): number[] => [count, ...Array<number>(count).fill(I32)]
  // A table takes only functions of WebAssembly, so this module exports the function `f` that it imports from `f`.
  const name = [1, 0x66]
  const bytes = [
    ...new TextEncoder().encode('\0asm\x01\0\0\0'),
    ...section(1, 1, 0x60, ...types(parameters), ...types(results)),
    ...section(2, 1, ...name, ...name, 0, 0),
    ...section(7, 1, ...name, 0, 0),
  ]
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array(bytes)), { f: { f: call } })
  const slot = api.__indirect_function_table.grow(1)
  api.__indirect_function_table.set(slot, exports['f'])
  return slot
}
