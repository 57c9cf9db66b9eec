import { expandEscapes } from './escapes.ts'
import { ShellProblem, type List, type Parameter, type Part, type Script, type Word } from './tree.ts'

/** The deepest nesting, because the parser is recursive. No real script has more. */
const MAX_DEPTH = 100

export const IN_PYTHON = 'Write this step in another way, or as a Python script.'

/** What the parsers of one script have found. `depth`: how many constructs are open. */
export type ParseState = Omit<Script, 'body'> & { depth: number }

/** Reads words: their quotes, variables and substitutions. The commands around them are for a subclass. */
export abstract class WordParser {
  protected readonly text: string
  protected readonly found: ParseState
  protected at = 0
  #line: number
  #counted = 0

  constructor(text: string, line: number, found: ParseState) {
    this.text = text
    this.#line = line
    this.found = found
  }

  /** Reads commands up to one of `ends`, which is left unread. */
  abstract list(ends: readonly string[]): List
  /** A parser for a text within this one. */
  protected abstract inner(text: string): WordParser

  protected get line(): number {
    for (; this.#counted < this.at; this.#counted++) if (this.text[this.#counted] === '\n') this.#line++
    return this.#line
  }

  protected problem(message: string, help: string, line = this.line): ShellProblem {
    return new ShellProblem(line, message, help)
  }

  protected bashism(what: string): void {
    this.found.bashisms.push({ line: this.line, what })
  }

  /** `pattern` has to be sticky. */
  protected peek(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at
    return pattern.exec(this.text)
  }

  protected take(pattern: RegExp): RegExpExecArray | null {
    const match = this.peek(pattern)
    if (match) this.at += match[0].length
    return match
  }

  protected nested<T>(read: () => T): T {
    if (++this.found.depth > MAX_DEPTH)
      throw this.problem(`more than ${MAX_DEPTH} commands are nested in one another`, 'Check that each is closed.')
    const result = read()
    this.found.depth--
    return result
  }

  protected close(mark: string, opening: string, line: number): void {
    if (!this.text.startsWith(mark, this.at)) throw this.problem(`${opening} is never closed`, `Add ${mark}.`, line)
    this.at += mark.length
  }

  /** Reads up to the first of the characters `ends` that is not quoted. */
  protected word(ends = ' \t\n;&|<>()', quoted = false): Word {
    const parts: Word = []
    while (this.at < this.text.length && !ends.includes(this.text[this.at]!)) this.#part(parts, quoted, ends)
    return parts
  }

  /** Reads a here-document, in which quotes are ordinary characters. */
  document(): Word {
    return this.word('', true)
  }

  /** Reads up to the parenthesis or semicolon that ends an arithmetic expression. */
  protected expression(): Word {
    const parts: Word = []
    for (let open = 0; this.at < this.text.length;) {
      const c = this.text[this.at]
      if (open === 0 && (c === ')' || c === ';')) break
      open += c === '(' ? 1 : c === ')' ? -1 : 0
      this.#part(parts, true, ')')
    }
    return parts
  }

  #part(parts: Word, quoted: boolean, ends: string): void {
    const line = this.line
    const c = this.text[this.at++]!
    if (c === '\\') {
      const next = this.text[this.at] ?? ''
      const escapes = next !== '' && (!quoted || `$\`\\\n${ends === '' ? '' : `"${ends}`}`.includes(next))
      if (escapes) this.at++
      if (next !== '\n') addText(parts, escapes ? next : c, true)
    } else if (c === "'" && !quoted) {
      addText(parts, this.take(/[^']*/y)![0], true)
      this.close("'", "the quote '", line)
    } else if (c === '"' && ends !== '') {
      const inside = this.word('"', true)
      this.close('"', 'the quote "', line)
      if (inside.length === 0) addText(parts, '', true)
      for (const part of inside) parts.push(part)
    } else if (c === '`') {
      const inner = this.inner(this.take(/(?:[^`\\]|\\[^])*/y)![0].replace(/\\([$`\\])/g, '$1'))
      this.close('`', 'the quote `', line)
      parts.push({ kind: 'command', body: inner.list([]), quoted })
    } else {
      const part = c === '$' ? this.nested(() => this.#dollar(quoted, line)) : null
      if (part) parts.push(part)
      else addText(parts, c, quoted)
    }
  }

  #dollar(quoted: boolean, line: number): Part | null {
    const name = this.take(/[A-Za-z_]\w*|[\d@*#?$!-]/y)?.[0]
    if (name !== undefined) return { kind: 'parameter', name, operands: [], quoted }
    if (this.take(/\(\(/y)) {
      const expression = this.expression()
      this.close('))', '$((', line)
      return { kind: 'arithmetic', expression, quoted }
    }
    if (this.take(/\(/y)) {
      const body = this.list([')'])
      this.close(')', '$(', line)
      return { kind: 'command', body, quoted }
    }
    if (this.take(/\{/y)) return { ...this.#parameter(quoted, line), quoted }
    const escaped = quoted ? null : this.take(/'((?:[^'\\]|\\[^])*)'/y)
    if (!escaped) return null
    this.bashism("$'...'")
    return { kind: 'text', text: expandEscapes(escaped[1]!.replace(/\\(['"])/g, '$1')), quoted: true }
  }

  #parameter(quoted: boolean, line: number): Parameter {
    const written = `\${${this.peek(/[^}\n]{0,60}/y)![0]}}`
    const unknown = (): ShellProblem => this.problem(`a lab's shell cannot work out ${written}`, IN_PYTHON, line)
    const [, prefix, name] = this.take(/([#!](?=[\w@*]))?([A-Za-z_]\w*|\d+|[@*#?$!-])/y) ?? []
    if (name === undefined) throw unknown()
    const parameter: Parameter = { kind: 'parameter', name, operands: [], ...(prefix ? { prefix } : {}) }
    if (this.take(/\[/y)) {
      parameter.index = this.word(']', true)
      this.close(']', '[', line)
      if (prefix === '!') throw unknown()
    }
    const operator = this.take(/:?[-+=?]|##?|%%?|\/[/#%]?|\^\^?|,,?|:/y)?.[0]
    if (operator !== undefined) {
      parameter.operator = operator
      const separator = operator === ':' ? ':' : operator.startsWith('/') ? '/' : ''
      // Double quotes around the whole do not quote a pattern.
      parameter.operands.push(this.word(`}${separator}`, quoted && /[-+=?]$/.test(operator)))
      if (separator !== '' && this.take(/[:/]/y)) parameter.operands.push(this.word('}'))
    }
    if (prefix === '!' || parameter.index || /^([/^,]|:$)/.test(operator ?? '')) this.bashism(written)
    if (this.at < this.text.length && this.text[this.at] !== '}') throw unknown()
    this.close('}', '${', line)
    return parameter
  }
}

function addText(parts: Word, text: string, quoted: boolean): void {
  const last = parts.at(-1)
  if (last?.kind === 'text' && last.quoted === quoted) last.text += text
  else parts.push({ kind: 'text', text, quoted })
}
