/**
 * JSON as RapidJSON reads it, the parser of TensorFlow Serving and Triton: with `NaN` and `Infinity`, its own messages,
 * and the place of a mistake. Numbers keep their text, because these servers tell 1 from 1.0, and 64-bit integers have
 * more digits than a JavaScript number.
 */
export type Json = null | boolean | string | Numeral | Json[] | JsonObject
export type JsonObject = Map<string, Json>
export class Numeral {
  readonly text: string
  constructor(text: string) {
    this.text = text
  }
  get value(): number {
    return Number(this.text)
  }
  get isInteger(): boolean {
    return /^-?\d+$/.test(this.text)
  }
}

/** `offset`: in bytes. */
export class JsonError extends Error {
  readonly offset: number
  constructor(message: string, offset: number) {
    super(message)
    this.offset = offset
  }
}

/** Most levels of lists and objects in each other. */
const MAX_DEPTH = 500
const WORDS: readonly (readonly [string, Json])[] = [
  ['null', null],
  ['true', true],
  ['false', false],
]
const ESCAPES: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
}

/** Reads the first value of a text. What follows it is left alone, unless it must be the only one. */
export function parseJson(bytes: Uint8Array, { alone = false } = {}): Json {
  const text = new TextDecoder().decode(bytes)
  let at = 0
  const byteAt = (index: number): number => new TextEncoder().encode(text.slice(0, index)).length
  const fail = (message: string, index = at): never => {
    throw new JsonError(message, byteAt(index))
  }
  const space = (): void => {
    while (/[ \t\r\n]/.test(text[at] ?? '')) at++
  }
  const skip = (char: string): boolean => {
    space()
    const isThere = text[at] === char
    if (isThere) at++
    return isThere
  }

  const value = (depth: number): Json => {
    space()
    if (depth > MAX_DEPTH) fail('Terminate parsing due to Handler error.')
    const first = text[at]
    if (first === '{') return object(depth)
    if (first === '[') return list(depth)
    if (first === '"') return string()
    const word = WORDS.find(([name]) => name[0] === first)
    if (!word) return number()
    for (const char of word[0]) {
      if (text[at] !== char) fail('Invalid value.')
      at++
    }
    return word[1]
  }

  const object = (depth: number): JsonObject => {
    const members: JsonObject = new Map()
    at++
    if (skip('}')) return members
    for (;;) {
      space()
      if (text[at] !== '"') fail('Missing a name for object member.')
      const name = string()
      if (!skip(':')) fail('Missing a colon after a name of object member.')
      const content = value(depth + 1)
      // The first one counts.
      if (!members.has(name)) members.set(name, content)
      if (skip('}')) return members
      if (!skip(',')) fail("Missing a comma or '}' after an object member.")
    }
  }

  const list = (depth: number): Json[] => {
    const items: Json[] = []
    at++
    if (skip(']')) return items
    for (;;) {
      items.push(value(depth + 1))
      if (skip(']')) return items
      if (!skip(',')) fail("Missing a comma or ']' after an array element.")
    }
  }

  const string = (): string => {
    const start = at++
    let read = ''
    for (;;) {
      const plain = /[^"\\\0-\x1f]*/y
      plain.lastIndex = at
      const run = plain.exec(text)![0]
      read += run
      at += run.length
      const char = text[at]
      if (char === '"') {
        at++
        return read
      }
      if (char === undefined) fail('Missing a closing quotation mark in string.', start)
      if (char !== '\\') fail('Invalid encoding in string.')
      const escape = text[at + 1] ?? ''
      if (escape === 'u') {
        const hex = text.slice(at + 2, at + 6)
        if (!/^[\da-f]{4}$/i.test(hex)) fail('Incorrect hex digit after \\u escape in string.')
        read += String.fromCharCode(parseInt(hex, 16))
        at += 6
      } else {
        if (!Object.hasOwn(ESCAPES, escape)) fail('Invalid escape character in string.')
        read += ESCAPES[escape]!
        at += 2
      }
    }
  }

  const number = (): Numeral => {
    const token = /-?(?:Inf(?:inity)?|NaN|(?:0|[1-9]\d*)(\.\d*)?([eE][+-]?\d*)?)/y
    token.lastIndex = at
    const read = token.exec(text)
    if (!read) return fail('Invalid value.')
    at += read[0].length
    if (read[1] === '.') fail('Miss fraction part in number.')
    if (read[2] !== undefined && !/\d$/.test(read[2])) fail('Miss exponent in number.')
    return new Numeral(read[0].replace(/Inf$/, 'Infinity'))
  }

  space()
  if (at === text.length) fail('The document is empty.')
  const read = value(0)
  space()
  if (alone && at < text.length) fail('The document root must not be followed by other values.')
  return read
}
