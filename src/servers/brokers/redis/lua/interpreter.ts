import { instantiate, registerCallback, type LuaApi } from './instance.ts'
import { PRELUDE } from './prelude.ts'
import { Stack } from './stack.ts'
import { LuaError, type HostFunction, type Library, type LuaValue, type Spend } from './values.ts'

const GLOBALS = -10_002
const FIRST_UPVALUE = -10_003
const ON_COUNT = 8
/** The interpreter reports its work after this many instructions. */
const BEAT = 1000
/** The prelude leaves the handler of errors at the bottom of the stack. */
const HANDLER = 1

interface Environment {
  globals: Record<string, LuaValue>
  /** Additions to the global tables of these names. */
  libraries: Record<string, Library>
  spend: Spend
}

type Outcome = { value: LuaValue } | { error: LuaValue }

/**
 * Lua 5.1. Each script starts from the same memory, so nothing of one reaches the next, and all servers can share an
 * interpreter.
 */
class Interpreter {
  readonly #api: LuaApi
  readonly #state: number
  readonly #slot: number
  /** The memory after the prelude, without C's stack. */
  readonly #fresh: [address: number, bytes: Uint8Array][]
  readonly #size: number
  #functions: HostFunction[] = []
  #spend: Spend = () => {}

  constructor(module: WebAssembly.Module) {
    const api = (this.#api = instantiate(module))
    const state = (this.#state = api.luaL_newstate())
    this.#slot = registerCallback(api, 1, 1, (caller) => this.#call(caller))
    api.luaL_openlibs(state)
    if (this.#load(PRELUDE, '=prelude') !== null || api.lua_pcall(state, 0, 1, 0) !== 0)
      throw new Error('the prelude of scripts has failed')
    const hook = registerCallback(api, 2, 0, () => this.#spend(BEAT))
    api.lua_sethook(state, hook, ON_COUNT, BEAT)
    const memory = new Uint8Array(api.memory.buffer)
    const words = new Uint32Array(memory.buffer)
    const end = 4 * (words.findLastIndex((word) => word !== 0) + 1)
    const heap = api.emscripten_stack_get_base()
    this.#fresh = [
      [0, memory.slice(0, api.emscripten_stack_get_end())],
      [heap, memory.slice(heap, end)],
    ]
    this.#size = memory.length
  }

  get hasGrown(): boolean {
    return this.#api.memory.buffer.byteLength > this.#size
  }

  /** Starts afresh with a script. Returns the message of its syntax error, if it has one. */
  compile(source: string): string | null {
    for (const [address, bytes] of this.#fresh) new Uint8Array(this.#api.memory.buffer).set(bytes, address)
    this.#spend = () => {}
    return source.startsWith('\x1b') ? 'user_script:1: unexpected symbol' : this.#load(source, '@user_script')
  }

  /** Runs the script that was compiled last. */
  run({ globals, libraries, spend }: Environment): Outcome {
    const [api, state] = [this.#api, this.#state]
    this.#spend = spend
    this.#functions = []
    const stack = new Stack(api, state, spend)
    for (const [name, value] of Object.entries(globals)) this.#set(stack, GLOBALS, name, value)
    for (const [name, library] of Object.entries(libraries)) {
      stack.push(name)
      api.lua_rawget(state, GLOBALS)
      for (const [member, value] of Object.entries(library)) this.#set(stack, -3, member, value)
      api.lua_settop(state, -2)
    }
    const hasFailed = api.lua_pcall(state, 0, 1, HANDLER) !== 0
    const value = stack.read(HANDLER + 1)
    return hasFailed ? { error: value } : { value }
  }

  #load(source: string, name: string): string | null {
    const stack = new Stack(this.#api, this.#state, this.#spend)
    const code = stack.withText(source, (text) =>
      stack.withText(name, (label) => this.#api.luaL_loadbuffer(this.#state, text, source.length, label)),
    )
    return code === 0 ? null : (stack.read(this.#api.lua_gettop(this.#state)) as string)
  }

  #set(stack: Stack, table: number, name: string, value: Library[string]): void {
    stack.push(name)
    if (typeof value === 'function') {
      stack.push(this.#functions.push(value) - 1)
      this.#api.lua_pushcclosure(this.#state, this.#slot, 1)
    } else stack.push(value)
    this.#api.lua_rawset(this.#state, table)
  }

  /** Serves a script's call of a host function. `state` is that of the calling coroutine. */
  #call(state: number): number {
    const api = this.#api
    const stack = new Stack(api, state, this.#spend)
    try {
      const args = Array.from({ length: api.lua_gettop(state) }, (_, i) => stack.read(i + 1))
      const results = this.#functions[api.lua_tonumber(state, FIRST_UPVALUE)]!(...args)
      api.lua_settop(state, 0)
      for (const result of results) stack.push(result)
      return results.length
    } catch (error) {
      if (!(error instanceof LuaError)) throw error
      api.lua_settop(state, 0)
      const isText = typeof error.value === 'string'
      if (isText) api.luaL_where(state, 1)
      stack.push(error.value)
      if (isText) api.lua_concat(state, 2)
      return api.lua_error(state)
    }
  }
}

const idle = new WeakMap<WebAssembly.Module, Interpreter>()

/** Lends an interpreter. One that was stopped halfway, or whose memory has grown, is not used again. */
export function withInterpreter<T>(module: WebAssembly.Module, use: (interpreter: Interpreter) => T): T {
  const interpreter = idle.get(module) ?? new Interpreter(module)
  idle.delete(module)
  const result = use(interpreter)
  if (!interpreter.hasGrown) idle.set(module, interpreter)
  return result
}
