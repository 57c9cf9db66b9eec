import { readDouble } from '../wire/numbers.ts'

/** A value of Lua, outside the interpreter. Strings are byte strings (wire/text.ts), and null is nil. */
export type LuaValue = null | boolean | number | string | LuaTable | Opaque

/** Its entries are in the order of Lua's `next`. */
export type LuaTable = Map<LuaValue, LuaValue>

/** A value that stays in the interpreter. */
export interface Opaque {
  type: string
}

/** The only userdata that a script can have. */
export const JSON_NULL: Opaque = { type: 'userdata' }

/** A function that scripts can call. It returns its results. */
export type HostFunction = (...args: (LuaValue | undefined)[]) => LuaValue[]
/** The members of a global table such as `cjson`. */
export type Library = Record<string, HostFunction | LuaValue>

/** Accounts for work outside the interpreter, in instructions. Throws if the script has done too much. */
export type Spend = (instructions: number) => void

/** An error that a script can catch. A text gets the script's line before it. */
export class LuaError extends Error {
  readonly value: LuaValue
  constructor(value: LuaValue) {
    super('an error in a script')
    this.value = value
  }
}

export const raise = (value: LuaValue): never => {
  throw new LuaError(value)
}

export const toLuaList = (values: readonly LuaValue[]): LuaTable => new Map(values.map((value, i) => [i + 1, value]))
export const singleEntryTable = (key: string, value: LuaValue): LuaTable => new Map([[key, value]])

export function getLuaTypeName(value: LuaValue | undefined): string {
  if (value === undefined) return 'no value'
  if (value === null) return 'nil'
  return value instanceof Map ? 'table' : typeof value === 'object' ? value.type : typeof value
}

export const badArgument = (position: number, name: string, why: string): never =>
  raise(`bad argument #${position} to '${name}' (${why})`)

/** Reads an argument as `luaL_checknumber` does. */
export function checkNumberArg(value: LuaValue | undefined, position: number, name: string): number {
  const number = typeof value === 'string' ? readDouble(value.trim()) : value
  return typeof number === 'number'
    ? number
    : badArgument(position, name, `number expected, got ${getLuaTypeName(value)}`)
}

/** Reads an argument as `luaL_checkstring` does. */
export function checkStringArg(value: LuaValue | undefined, position: number, name: string): string {
  if (typeof value === 'number') return formatLuaNumber(value)
  return typeof value === 'string'
    ? value
    : badArgument(position, name, `string expected, got ${getLuaTypeName(value)}`)
}

/** Formats a number as Lua does: %.14g. */
export function formatLuaNumber(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : value > 0 ? 'inf' : '-inf'
  if (Object.is(value, -0)) return '-0'
  const [mantissa = '', exponent = ''] = value.toExponential(13).split('e')
  const power = Number(exponent)
  if (power >= -4 && power < 14) return String(Number(value.toPrecision(14)))
  return `${Number(mantissa)}e${exponent[0]}${exponent.slice(1).padStart(2, '0')}`
}
