import { fromText } from '../wire/text.ts'
import {
  badArgument,
  JSON_NULL,
  toLuaList,
  formatLuaNumber,
  raise,
  checkStringArg,
  getLuaTypeName,
  type Library,
  type LuaTable,
  type LuaValue,
  type Spend,
} from './values.ts'

const MAX_DEPTH = 1000
const ESCAPES: Record<string, string> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', '"': '"', '\\': '\\', '/': '/' }
const LETTERS = new Map(Object.entries(ESCAPES).map(([letter, char]) => [char, letter]))

/** Lua CJSON with its default settings. */
export const cjson = (spend: Spend): Library => ({
  null: JSON_NULL,
  encode: (...args) => [encode(onlyOf(args, 'encode'), 0, spend)],
  decode: (...args) => [new Decoder(checkStringArg(onlyOf(args, 'decode'), 1, 'decode')).all()],
})

const onlyOf = (args: (LuaValue | undefined)[], name: string): LuaValue =>
  args.length === 1 ? args[0]! : badArgument(1, name, 'expected 1 argument')

const refuse = (value: LuaValue, why: string): never => raise(`Cannot serialise ${getLuaTypeName(value)}: ${why}`)

function encode(value: LuaValue, depth: number, spend: Spend): string {
  spend(10 + (typeof value === 'string' ? value.length / 8 : 0))
  if (value === null || value === JSON_NULL) return 'null'
  if (typeof value === 'boolean') return String(value)
  if (typeof value === 'number')
    return Number.isFinite(value) ? formatLuaNumber(value) : refuse(value, 'must not be NaN or Inf')
  if (typeof value === 'string') return `"${value.replace(/[^ -~\x80-\xff]|["\\/]/g, escape)}"`
  if (!(value instanceof Map)) return refuse(value, 'type not supported')
  if (depth === MAX_DEPTH) raise(`Cannot serialise, excessive nesting (${depth + 1})`)
  const length = lengthOf(value)
  const inner = (item: LuaValue): string => encode(item, depth + 1, spend)
  if (length > 0) return `[${Array.from({ length }, (_, i) => inner(value.get(i + 1) ?? null)).join()}]`
  const name = (key: LuaValue): string => {
    if (typeof key === 'number') return `"${inner(key)}"`
    return typeof key === 'string' ? inner(key) : refuse(key, 'table key must be a number or string')
  }
  return `{${[...value].map(([key, item]) => `${name(key)}:${inner(item)}`).join()}}`
}

const escape = (char: string): string =>
  `\\${LETTERS.get(char) ?? `u${char.charCodeAt(0).toString(16).padStart(4, '0')}`}`

/** The length of a table as an array, which may have gaps; 0 if it is an object. */
function lengthOf(table: LuaTable): number {
  let length = 0
  for (const key of table.keys()) {
    if (typeof key !== 'number' || !Number.isInteger(key) || key < 1) return 0
    length = Math.max(length, key)
  }
  return length > 10 && length > 2 * table.size ? refuse(table, 'excessively sparse array') : length
}

/** `kind`: cjson's name for it, or what is wrong with it. */
interface Token {
  kind: string
  at: number
  value?: LuaValue
}

const MARKS: Record<string, string> = {
  '{': 'T_OBJ_BEGIN',
  '}': 'T_OBJ_END',
  '[': 'T_ARR_BEGIN',
  ']': 'T_ARR_END',
  ',': 'T_COMMA',
  ':': 'T_COLON',
}
const SPACE = /[ \t\r\n]*/y
const WORD = /true|false|null/y
const NUMBER = /0x[\da-f]+|[+-]?(?:\d+\.?\d*(?:e[+-]?\d+)?|inf(?:inity)?|nan)/iy
const PLAIN = /[^"\\\0]*/y
const UNICODE = /\\ud[89ab][\da-f]{2}\\ud[c-f][\da-f]{2}|\\u(?!d[89a-f])[\da-f]{4}/iy

class Decoder {
  readonly #text: string
  #at = 0

  constructor(text: string) {
    this.#text = text
  }

  all(): LuaValue {
    const value = this.#value(this.#next(), 1)
    this.#expect(this.#next(), 'T_END', 'the end')
    return value
  }

  #value(token: Token, depth: number): LuaValue {
    if (token.value !== undefined) return token.value
    const isList = token.kind === 'T_ARR_BEGIN'
    if (!isList) this.#expect(token, 'T_OBJ_BEGIN', 'value')
    if (depth > MAX_DEPTH) raise(`Found too many nested data structures (${depth}) at character ${this.#at}`)
    if (isList) return toLuaList(this.#items('T_ARR_END', 'array', (first) => this.#value(first, depth + 1)))
    return new Map(
      this.#items('T_OBJ_END', 'object', (key) => {
        this.#expect(key, 'T_STRING', 'object key string')
        this.#expect(this.#next(), 'T_COLON', 'colon')
        return [key.value!, this.#value(this.#next(), depth + 1)] as const
      }),
    )
  }

  #items<T>(end: string, name: string, read: (first: Token) => T): T[] {
    let token = this.#next()
    if (token.kind === end) return []
    const items = [read(token)]
    while ((token = this.#next()).kind !== end) {
      this.#expect(token, 'T_COMMA', `comma or ${name} end`)
      items.push(read(this.#next()))
    }
    return items
  }

  #expect(token: Token, kind: string, words: string): void {
    if (token.kind !== kind) raise(`Expected ${words} but found ${token.kind} at character ${token.at + 1}`)
  }

  #take(pattern: RegExp): string {
    pattern.lastIndex = this.#at
    const found = pattern.exec(this.#text)?.[0] ?? ''
    this.#at += found.length
    return found
  }

  #next(): Token {
    this.#take(SPACE)
    const at = this.#at
    const char = this.#text[at]
    if (char === undefined || char === '\0') return { kind: 'T_END', at }
    if (char === '"') return this.#string()
    if (char in MARKS) return { kind: MARKS[char]!, at: this.#at++ }
    const word = this.#take(WORD)
    if (word === 'null') return { kind: 'T_NULL', at, value: JSON_NULL }
    if (word) return { kind: 'T_BOOLEAN', at, value: word === 'true' }
    const number = this.#take(NUMBER)
    if (number) return { kind: 'T_NUMBER', at, value: Number(number.replace(/inf.*/i, 'Infinity')) }
    return { kind: char === '-' ? 'invalid number' : 'invalid token', at }
  }

  #string(): Token {
    const at = this.#at++
    for (let value = ''; ;) {
      value += this.#take(PLAIN)
      const [char, letter = ''] = this.#text.slice(this.#at, this.#at + 2)
      if (char === '"') {
        this.#at++
        return { kind: 'T_STRING', at, value }
      }
      if (char !== '\\') return { kind: 'unexpected end of string', at: this.#at }
      if (letter === 'u') {
        const units = this.#take(UNICODE).split(/\\u/i).slice(1)
        if (units.length === 0) return { kind: 'invalid unicode escape code', at: this.#at }
        value += fromText(String.fromCharCode(...units.map((unit) => Number.parseInt(unit, 16))))
      } else if (letter in ESCAPES) {
        value += ESCAPES[letter]
        this.#at += 2
      } else return { kind: 'invalid escape code', at: this.#at }
    }
  }
}
