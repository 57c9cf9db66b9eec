import { wildcard, wildcardSource } from '../syntax/patterns.ts'
import { Regex } from '../syntax/regex.ts'
import { getLiteralText, type List, type Parameter, type Word } from '../syntax/tree.ts'
import { checkLength } from '../system/limits.ts'
import type { Run } from '../system/task.ts'
import { calculate } from './arithmetic.ts'
import { glob, toGlobPattern, split, joinPieces, expandBraces, type Piece } from './fields.ts'
import { Fatal, type ShellState } from './state.ts'

/** Expands words: variables, substitutions, arithmetic, fields and wildcards. */
export class Expander {
  readonly #shell: ShellState
  readonly #substitute: (body: List) => Run<string>

  /** `substitute` runs the commands of $(...) and returns their output. */
  constructor(shell: ShellState, substitute: (body: List) => Run<string>) {
    this.#shell = shell
    this.#substitute = substitute
  }

  /** The arguments that words become. */
  *fields(words: readonly Word[]): Run<string[]> {
    const shell = this.#shell
    const fields: string[] = []
    for (const word of shell.dialect === 'bash' ? words.flatMap((one) => expandBraces(one, shell)) : words) {
      for (const field of split(yield* this.pieces(word), shell.text('IFS') ?? ' \t\n'))
        for (const path of glob(field, shell)) fields.push(path)
    }
    shell.machine.charge(fields.length / 20)
    return fields
  }

  /** A word as one text, as in an assignment. */
  *text(word: Word): Run<string> {
    return joinPieces(yield* this.pieces(word))
  }

  *pattern(word: Word, escape?: (text: string) => string): Run<string> {
    return toGlobPattern(yield* this.pieces(word), escape)
  }

  *number(word: Word): Run<bigint> {
    return calculate(yield* this.text(word), this.#shell)
  }

  /** `isOperand`: the word is the result of an expansion, so its own text is split, too. */
  *pieces(word: Word, isOperand = false): Run<Piece[]> {
    const pieces: Piece[] = []
    let length = 0
    for (const part of word) {
      const { quoted } = part
      let next: Piece[]
      if (part.kind === 'parameter') next = yield* this.#parameter(part, quoted)
      else if (part.kind === 'command') next = [expanded(yield* this.#substitute(part.body), quoted)]
      else if (part.kind === 'arithmetic') next = [expanded(String(yield* this.number(part.expression)), quoted)]
      else {
        const isHome = part === word[0] && !quoted && (part.text.startsWith('~/') || getLiteralText(word) === '~')
        const text = isHome ? (this.#shell.text('HOME') ?? '/root') + part.text.slice(1) : part.text
        next = text === '' && !quoted ? [] : [{ text, quoted, splits: isOperand && !quoted }]
      }
      for (const piece of next) {
        pieces.push(piece)
        checkLength((length += piece?.text.length ?? 1))
      }
    }
    this.#shell.machine.charge(0, length)
    return pieces
  }

  *#parameter(parameter: Parameter, quoted: boolean): Run<Piece[]> {
    const shell = this.#shell
    const { prefix, index, operator = '', operands } = parameter
    const name = prefix === '!' ? (shell.text(parameter.name) ?? '') : parameter.name
    const selector = index ? getLiteralText(index) : name
    const isList = selector === '@' || selector === '*'
    const whole = shell.value(name)
    let items = typeof whole === 'string' ? [whole] : [...(whole ?? [])]
    if (!isList) {
      const item = items.at(index ? Number(yield* this.number(index)) : 0)
      items = item === undefined ? [] : [item]
    }
    if (/^:?[-+=?]$/.test(operator)) {
      const isSet = items.length > 0 && !(operator.startsWith(':') && items.join(' ') === '')
      if (operator.endsWith('+') ? isSet : operator.endsWith('-') && !isSet)
        return [expanded('', quoted), ...(yield* this.pieces(operands[0]!, true))]
      if (operator.endsWith('+')) return [expanded('', quoted)]
      if (!isSet) {
        const text = yield* this.text(operands[0]!)
        if (operator.endsWith('?')) throw new Fatal(`${name}: ${text || 'parameter not set or null'}`)
        shell.set(name, text)
        items = [text]
      }
    } else {
      if (items.length === 0 && !isList && shell.options.has('u'))
        throw new Fatal(`${name}: ${shell.dialect === 'bash' ? 'unbound variable' : 'parameter not set'}`)
      if (prefix === '#') return [expanded(String(isList ? items.length : [...(items[0] ?? '')].length), quoted)]
      if (operator === ':')
        items = yield* this.#slice(isList && !index ? [shell.name, ...items] : items, isList, operands)
      else if (operator !== '') items = items.map(yield* this.#edit(operator, operands))
    }
    if (!isList || (selector === '*' && quoted))
      return [expanded(items.join((shell.text('IFS') ?? ' ').slice(0, 1)), quoted)]
    return items.flatMap((item, i) => (i === 0 ? [expanded(item, quoted)] : [null, expanded(item, quoted)]))
  }

  /** ${name:offset:length} */
  *#slice(items: string[], isList: boolean, [offset, length]: Word[]): Run<string[]> {
    const from = Number(yield* this.number(offset!))
    const count = length ? Number(yield* this.number(length)) : undefined
    const cut = (all: string[]): string[] => (from < -all.length ? [] : all.slice(from).slice(0, count))
    return isList ? cut(items) : items.map((item) => cut([...item]).join(''))
  }

  /** Removes or replaces what a pattern matches, or changes the case. */
  *#edit(operator: string, [first, second = []]: Word[]): Run<(text: string) => string> {
    if (/^[\^,]/.test(operator))
      return (text) =>
        text.replace(operator.length === 2 ? /[^]+/ : /[^]/, (c) =>
          operator[0] === '^' ? c.toUpperCase() : c.toLowerCase(),
        )
    const pattern = yield* this.pattern(first!)
    if (operator.startsWith('/')) {
      const replacement = yield* this.text(second)
      const source = `${operator === '/#' ? '^' : ''}${wildcardSource(pattern)}${operator === '/%' ? '$' : ''}`
      return (text) => (source === '' ? text : new Regex(source).replace(text, operator === '//', () => replacement))
    }
    const regex = wildcard(pattern)
    const isPrefix = operator.startsWith('#')
    return (text) => {
      for (let i = 0; i <= text.length; i++) {
        const at = (operator.length === 1) === isPrefix ? i : text.length - i
        this.#shell.machine.charge(0.01, text.length / 4)
        if (regex.test(isPrefix ? text.slice(0, at) : text.slice(at)))
          return isPrefix ? text.slice(at) : text.slice(0, at)
      }
      return text
    }
  }
}

const expanded = (text: string, quoted: boolean): Piece => ({ text, quoted, splits: !quoted })
