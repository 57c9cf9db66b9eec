import { checkNumberArg, type HostFunction, type Library, type LuaValue } from './values.ts'

/** Adding this rounds to the nearest integer, and a tie to the even one, as LuaBitOp does. */
const ROUNDER = 2 ** 52 + 2 ** 51

const bitsOf = (value: LuaValue | undefined, position: number, name: string): number =>
  (checkNumberArg(value, position, name) + ROUNDER - ROUNDER) | 0

const OF_ONE: Record<string, (a: number) => number> = {
  tobit: (a) => a,
  bnot: (a) => ~a,
  bswap: (a) => (a << 24) | ((a & 0xff00) << 8) | ((a >>> 8) & 0xff00) | (a >>> 24),
}
const OF_TWO: Record<string, (a: number, b: number) => number> = {
  lshift: (a, b) => a << b,
  rshift: (a, b) => (a >>> b) | 0,
  arshift: (a, b) => a >> b,
  rol: (a, b) => (a << b) | (a >>> -b),
  ror: (a, b) => (a >>> b) | (a << -b),
}
const OF_MANY: Record<string, (a: number, b: number) => number> = {
  band: (a, b) => a & b,
  bor: (a, b) => a | b,
  bxor: (a, b) => a ^ b,
}

const each = <T>(functions: Record<string, T>, make: (name: string, work: T) => HostFunction): Library =>
  Object.fromEntries(Object.entries(functions).map(([name, work]) => [name, make(name, work)]))

/** LuaBitOp: https://bitop.luajit.org/api.html */
export const bit: Library = {
  ...each(OF_ONE, (name, work) => (a) => [work(bitsOf(a, 1, name))]),
  ...each(OF_TWO, (name, work) => (a, b) => [work(bitsOf(a, 1, name), bitsOf(b, 2, name))]),
  ...each(OF_MANY, (name, work) => (a, ...rest) => [
    rest.reduce<number>((sum, b, i) => work(sum, bitsOf(b, i + 2, name)), bitsOf(a, 1, name)),
  ]),
  tohex(value, digits) {
    const length = bitsOf(digits ?? 8, 2, 'tohex')
    const all = (bitsOf(value, 1, 'tohex') >>> 0).toString(16).padStart(8, '0')
    const text = all.slice(Math.max(0, 8 - Math.abs(length)))
    return [length < 0 ? text.toUpperCase() : text]
  },
}
