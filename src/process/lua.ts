import type { OptionalFiles } from './image.ts'

/** An optional file: the interpreter of Redis's scripts. */
export const LUA_FILE = 'lua/lua.wasm'

const compiled = new WeakMap<OptionalFiles, WebAssembly.Module>()

/** Returns the interpreter, which is fetched for the first lab that has Redis. If that fails, the next call tries again. */
export function loadLuaModule(files: OptionalFiles): WebAssembly.Module | Promise<WebAssembly.Module> {
  return compiled.get(files) ?? compile(files)
}

async function compile(files: OptionalFiles): Promise<WebAssembly.Module> {
  const module = await WebAssembly.compile(await files.bytes(LUA_FILE))
  compiled.set(files, module)
  return module
}
