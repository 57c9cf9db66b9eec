import { fromBytes, toBytes } from '../wire/text.ts'
import type { LuaApi } from './instance.ts'
import { JSON_NULL, raise, type LuaTable, type LuaValue, type Spend } from './values.ts'

const TYPES = ['nil', 'boolean', 'userdata', 'number', 'string', 'table', 'function', 'userdata', 'thread']
/** A little more than cjson's limit, so that cjson reports its own. */
const MAX_DEPTH = 1100
/** What it costs to move a value, in instructions. Each 8 bytes of a string add one. */
const VALUE = 10

/** Moves values to and from the stack of a Lua state. */
export class Stack {
  readonly #api: LuaApi
  readonly #state: number
  readonly #spend: Spend

  constructor(api: LuaApi, state: number, spend: Spend) {
    this.#api = api
    this.#state = state
    this.#spend = spend
  }

  /** `index` counts from the bottom. A table that occurs twice, even within itself, is read once. */
  read(index: number, seen = new Map<number, LuaTable>(), depth = 0): LuaValue {
    const [api, state] = [this.#api, this.#state]
    const type = TYPES[api.lua_type(state, index)]!
    this.#spend(VALUE)
    if (type === 'nil') return null
    if (type === 'boolean') return api.lua_toboolean(state, index) !== 0
    if (type === 'number') return api.lua_tonumber(state, index)
    if (type === 'string') return this.#text(index)
    if (type !== 'table') return type === 'userdata' ? JSON_NULL : { type }
    const address = api.lua_topointer(state, index)
    const known = seen.get(address)
    if (known) return known
    if (depth > MAX_DEPTH || !api.lua_checkstack(state, 2)) raise('reached lua stack limit')
    const table: LuaTable = new Map()
    seen.set(address, table)
    api.lua_pushnil(state)
    const key = api.lua_gettop(state)
    while (api.lua_next(state, index)) {
      table.set(this.read(key, seen, depth + 1), this.read(key + 1, seen, depth + 1))
      api.lua_settop(state, key)
    }
    return table
  }

  push(value: LuaValue): void {
    const [api, state] = [this.#api, this.#state]
    this.#spend(VALUE)
    if (!api.lua_checkstack(state, 3)) raise('reached lua stack limit')
    if (value === null) api.lua_pushnil(state)
    else if (typeof value === 'boolean') api.lua_pushboolean(state, Number(value))
    else if (typeof value === 'number') api.lua_pushnumber(state, value)
    else if (typeof value === 'string') this.withText(value, (text) => api.lua_pushlstring(state, text, value.length))
    else if (value instanceof Map) {
      api.lua_createtable(state, 0, 0)
      for (const [key, item] of value) {
        this.push(key)
        this.push(item)
        api.lua_rawset(state, -3)
      }
    } else api.lua_pushlightuserdata(state, 0)
  }

  /** Copies a string into the interpreter's memory for the time of a call. */
  withText<T>(text: string, use: (address: number) => T): T {
    this.#spend(text.length / 8)
    const address = this.#api.malloc(text.length + 1) || raise('not enough memory')
    const bytes = new Uint8Array(this.#api.memory.buffer, address, text.length + 1)
    bytes.set(toBytes(text))
    bytes[text.length] = 0
    const result = use(address)
    this.#api.free(address)
    return result
  }

  #text(index: number): string {
    const api = this.#api
    const address = api.lua_tolstring(this.#state, index, 0)
    // The length is the last field of the string's header.
    const length = new DataView(api.memory.buffer).getUint32(address - 4, true)
    this.#spend(length / 8)
    return fromBytes(new Uint8Array(api.memory.buffer, address, length))
  }
}
