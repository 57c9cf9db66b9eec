import { createVariableLookup, MAX_VALUE_LENGTH, type Variables } from '../compose/interpolate.ts'

/** A word that `docker build` refuses. */
export class WordProblem extends Error {}

/** Patterns take quadratic time. */
const MAX_MATCHED_LENGTH = 2048
const MAX_NESTING_DEPTH = 50
const NAME = /\d+|[@*#?$!-]|[\p{L}\p{Nd}_]*/uy

/**
 * [P33] Removes the quotes and escapes of a word, and replaces its variables. Source: BuildKit's
 * frontend/dockerfile/shell/lex.go
 */
export const expandWord = (word: string, variables: Variables, escape: string): string =>
  new Lexer(word, variables, escape, true).until()

/** In a here-document, quotes are ordinary characters. */
export const expandDocument = (text: string, variables: Variables): string =>
  new Lexer(text, variables, '\\', false).until()

/** Splits a line at white space outside quotes. The words keep their quotes and escapes. */
export function rawWords(text: string, escape: string): string[] {
  const words = ['']
  let quote = ''
  for (let at = 0; at < text.length; at++) {
    let piece = text[at]!
    if (piece === escape && quote !== "'") piece += text[++at] ?? ''
    else if (piece === quote) quote = ''
    else if (quote === '' && /["']/.test(piece)) quote = piece
    if (quote === '' && /^\s$/.test(piece)) words.push('')
    else words[words.length - 1] += piece
  }
  return words.filter((word) => word !== '')
}

class Lexer {
  readonly #text: string
  readonly #find: (name: string) => string | undefined
  readonly #escape: string
  readonly #hasQuotes: boolean
  #at = 0
  #depth = 0

  constructor(text: string, variables: Variables, escape: string, hasQuotes: boolean) {
    this.#text = text
    this.#find = createVariableLookup(variables)
    this.#escape = escape
    this.#hasQuotes = hasQuotes
  }

  /** Reads past `end`, or else the whole text. A pattern keeps its escapes. */
  until(end?: string, isPattern = false): string {
    let result = ''
    for (let next = this.#next(); next !== end; next = this.#next()) {
      if (next === undefined) throw new WordProblem(`a \`\${\` lacks its \`${end}\``)
      if (next === '$') result += this.#variable()
      else if (this.#hasQuotes && (next === '"' || next === "'")) result += this.#quoted(next)
      else if (next === this.#escape) result += (isPattern ? next : '') + (this.#next() ?? '')
      else result += next
    }
    return bounded(result)
  }

  #next(): string | undefined {
    return this.#text[this.#at++]
  }

  #skip(character: string): boolean {
    const isNext = this.#text[this.#at] === character
    if (isNext) this.#at++
    return isNext
  }

  #quoted(quote: string): string {
    let result = ''
    for (let next = this.#next(); next !== quote; next = this.#next()) {
      if (next === undefined) throw new WordProblem(`a ${quote} is never closed`)
      if (quote === "'") result += next
      else if (next === '$') result += this.#variable()
      else if (next === this.#escape) result += ['"', '$', next].find((one) => this.#skip(one)) ?? next
      else result += next
    }
    return result
  }

  #variable(): string {
    const isBraced = this.#skip('{')
    NAME.lastIndex = this.#at
    const name = NAME.exec(this.#text)?.[0] ?? ''
    this.#at += name.length
    if (name === '' && !isBraced) return '$'
    if (name === '') throw new WordProblem('a `${` lacks the name of a variable')
    if (!isBraced || this.#skip('}')) return this.#find(name) ?? ''
    if (++this.#depth > MAX_NESTING_DEPTH) throw new WordProblem('its variables are nested too deeply')
    const value = this.#modified(name)
    this.#depth--
    return value
  }

  #modified(name: string): string {
    const value = this.#find(name)
    const colon = this.#skip(':') ? ':' : ''
    const sign = this.#next() ?? ''
    const isSet = value !== undefined && (colon === '' || value !== '')
    if (/[-+?]/.test(sign)) {
      const word = this.until('}')
      if (sign === '+') return isSet ? word : ''
      if (sign === '?' && !isSet) throw new WordProblem(`${name} has no value${word === '' ? '' : `: ${word}`}`)
      return isSet ? value : word
    }
    if (sign === '') throw new WordProblem('a `${` lacks its `}`')
    if (colon !== '' || !/[#%/]/.test(sign)) throw new WordProblem(`Docker has no \`\${${name}${colon}${sign}...}\``)
    const isDoubled = this.#skip(sign)
    const pattern = patternOf(this.until(sign === '/' ? '/' : '}', true))
    const letters = [...(value ?? '')]
    if (Math.max(letters.length, pattern.length) > MAX_MATCHED_LENGTH)
      throw new WordProblem(`${name} is too long for a pattern`)
    if (sign === '/') return replaced(letters, pattern, this.until('}', true), isDoubled)
    const lengths = sign === '#' ? matches(pattern, letters) : matches(pattern.toReversed(), letters.toReversed())
    const length = lengths.at(isDoubled ? -1 : 0) ?? 0
    return (sign === '#' ? letters.slice(length) : letters.slice(0, letters.length - length)).join('')
  }
}

function bounded(value: string): string {
  if (value.length > MAX_VALUE_LENGTH) throw new WordProblem(`a value has more than ${MAX_VALUE_LENGTH / 1024} kB`)
  return value
}

/** `*`, `?`, or a letter after `=`. */
const patternOf = (text: string): string[] =>
  (text.match(/\\?[^]/gu) ?? []).map((piece) => (/^[*?]$/.test(piece) ? piece : `=${piece.replace(/^\\(?=[^])/, '')}`))

/** The lengths of all beginnings of a text that match, in ascending order. */
function matches(pattern: readonly string[], letters: readonly string[]): number[] {
  let ends = [0]
  for (const piece of pattern) {
    const [first] = ends
    if (first === undefined) break
    ends =
      piece === '*'
        ? Array.from({ length: letters.length + 1 - first }, (_, i) => first + i)
        : ends.filter((at) => at < letters.length && (piece === '?' || piece === `=${letters[at]}`)).map((at) => at + 1)
  }
  return ends
}

function replaced(letters: readonly string[], pattern: readonly string[], by: string, isGlobal: boolean): string {
  let result = ''
  // An empty match counts only where no other has just ended.
  for (let at = 0, matchedTo = -1; at <= letters.length;) {
    const length = matches(pattern, letters.slice(at)).at(-1)
    if (length !== undefined && (length > 0 || at !== matchedTo)) {
      result = bounded(result + by)
      matchedTo = at += length
      if (!isGlobal) return result + letters.slice(at).join('')
    }
    if (!length) result += letters[at++] ?? ''
  }
  return result
}
