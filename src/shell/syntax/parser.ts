import { withoutBom } from '../../lib/without-bom.ts'
import {
  getUnquotedText,
  getLiteralText,
  type Assignment,
  type Chain,
  type Command,
  type Form,
  type List,
  type Pipeline,
  type Redirect,
  type Script,
  type ShellProblem,
  type Word,
} from './tree.ts'
import { IN_PYTHON, WordParser, type ParseState } from './word-parser.ts'

/** Parses a whole script. Throws a ShellProblem. */
export function parseScript(text: string): Script {
  const found: ParseState = { commands: [], bashisms: [], depth: 0 }
  const body = new Parser(withoutBom(text).replaceAll('\r\n', '\n'), 1, found).list([])
  return { body, commands: found.commands, bashisms: found.bashisms }
}

const RESERVED =
  /;;|\)|(?:if|then|elif|else|fi|while|until|for|do|done|case|esac|in|function|select|coproc|[{}!]|\[\[)(?=[ \t\n;&|<>()]|$)/y
const REDIRECT = /(\d?)(<<<|<<-?|>>|[<>]&|<>|>\||[<>]|&>>?)/y
const COMMAND_END = /[\n;|)]|&(?!>)|$/y
const DECLARATIONS = ['export', 'local', 'readonly', 'declare']

class Parser extends WordParser {
  /** Here-documents whose text begins on the next line. */
  #documents: { redirect: Redirect; end: string; isLiteral: boolean; stripsTabs: boolean }[] = []

  protected inner(text: string): Parser {
    return new Parser(text, this.line, this.found)
  }

  list(ends: readonly string[]): List {
    return this.nested(() => {
      const list: List = []
      let lastLine = 0
      for (this.#lines(); this.at < this.text.length && !ends.includes(this.#reserved()); this.#lines()) {
        const chain = this.#chain(this.line === lastLine)
        lastLine = this.line
        list.push(chain)
        const separator = this.take(/&|;(?!;)/y)?.[0]
        chain.background = separator === '&'
        if (!separator && !this.peek(/\n|$/y) && !ends.includes(this.#reserved())) throw this.#unexpected()
      }
      return list
    })
  }

  #blanks(): void {
    this.take(/(?:[ \t]|\\\n)*(?:#[^\n]*)?/y)
  }

  #lines(): void {
    for (this.#blanks(); this.take(/\n/y); this.#blanks()) this.#readDocuments()
  }

  #reserved(): string {
    this.#blanks()
    return this.peek(RESERVED)?.[0] ?? ''
  }

  #accept(word: string): boolean {
    const isNext = this.#reserved() === word
    if (isNext) this.at += word.length
    return isNext
  }

  #expect(word: string, opening: string, line: number): void {
    if (!this.#accept(word))
      throw this.problem(`"${word}" is missing`, `Look at the \`${opening}\` that it belongs to.`, line)
  }

  #unexpected(): ShellProblem {
    const next = this.peek(/[^\s]{1,20}/y)?.[0]
    return this.problem(
      next === undefined ? 'the line ends too early' : `"${next}" is not expected here`,
      'Check the quotes, brackets and semicolons of this command.',
    )
  }

  #chain(sharesLine: boolean): Chain {
    const pipelines = [this.#pipeline(null)]
    for (let after; (after = this.take(/&&|\|\|/y)?.[0]);) {
      this.#lines()
      pipelines.push(this.#pipeline(after as '&&' | '||'))
    }
    return { pipelines, background: false, sharesLine }
  }

  #pipeline(after: Pipeline['after']): Pipeline {
    let negated = false
    while (this.#accept('!')) negated = !negated
    const commands = [this.#command()]
    for (let bar; (bar = this.take(/\|(?!\|)&?/y)?.[0]);) {
      if (bar === '|&') {
        this.bashism(bar)
        commands.at(-1)!.redirects.push({ fd: 2, operator: '>&', target: [{ kind: 'text', text: '1', quoted: true }] })
      }
      this.#lines()
      commands.push(this.#command())
    }
    return { after, negated, commands }
  }

  #command(): Command {
    this.#blanks()
    const line = this.line
    const form = this.#compound(line)
    if (!form) return this.#simple(line)
    const redirects: Redirect[] = []
    while (this.#redirect(redirects));
    return { ...form, line, redirects }
  }

  /** Reads the commands up to a reserved word, of which there has to be at least one. */
  #body(end: string, opening: string, line: number): List {
    const body = this.#commands([end])
    this.#expect(end, opening, line)
    return body
  }

  #commands(ends: readonly string[]): List {
    const body = this.list(ends)
    if (body.length === 0 && this.at < this.text.length) throw this.#unexpected()
    return body
  }

  #compound(line: number): Form | null {
    if (this.take(/\(\(/y)) {
      this.bashism('(( ))')
      const expression = this.expression()
      this.close('))', '((', line)
      return { kind: 'arithmetic', expression }
    }
    if (this.take(/\(/y)) return { kind: 'subshell', body: this.#body(')', '(', line) }
    const word = this.#reserved()
    if (word === '' || word === 'function') return this.#function()
    if (word === 'select' || word === 'coproc') throw this.problem(`a lab's shell has no \`${word}\``, IN_PYTHON)
    if (!['{', 'if', 'while', 'until', 'for', 'case', '[['].includes(word)) throw this.#unexpected()
    this.at += word.length
    if (word === 'while' || word === 'until')
      return { kind: word, condition: this.#body('do', word, line), body: this.#body('done', word, line) }
    if (word === '{') return { kind: 'group', body: this.#body('}', word, line) }
    if (word === 'if') return this.#if(line)
    if (word === 'for') return this.#for(line)
    return word === 'case' ? this.#case(line) : this.#conditional(line)
  }

  #function(): Form | null {
    const keyword = this.take(/function[ \t]+([\w.:-]+)(?:[ \t]*\([ \t]*\))?/y)
    const name = (keyword ?? this.take(/([\w.:-]+)[ \t]*\([ \t]*\)/y))?.[1]
    if (name === undefined) return null
    if (keyword) this.bashism('function')
    this.#lines()
    return { kind: 'function', name, body: this.nested(() => this.#command()) }
  }

  #if(line: number): Form {
    const branches = []
    do branches.push({ condition: this.#body('then', 'if', line), body: this.#commands(['elif', 'else', 'fi']) })
    while (this.#accept('elif'))
    const otherwise = this.#accept('else') ? this.#commands(['fi']) : []
    this.#expect('fi', 'if', line)
    return { kind: 'if', branches, otherwise }
  }

  #for(line: number): Form {
    const body = (): List => {
      this.take(/[ \t]*;/y)
      this.#lines()
      this.#expect('do', 'for', line)
      return this.#body('done', 'for', line)
    }
    this.#blanks()
    if (this.take(/\(\(/y)) {
      this.bashism('for (( ))')
      const [first, condition, next] = [';', ';', '))'].map((end) => {
        const expression = this.expression()
        this.close(end, 'for ((', line)
        return expression
      })
      return { kind: 'count', first: first!, condition: condition!, next: next!, body: body() }
    }
    const name = this.take(/[A-Za-z_]\w*/y)?.[0]
    if (name === undefined) throw this.#unexpected()
    this.#lines()
    const words: Word[] | null = this.#accept('in') ? [] : null
    if (words) for (this.#blanks(); !this.peek(COMMAND_END); this.#blanks()) words.push(this.#someWord())
    return { kind: 'for', name, words, body: body() }
  }

  #case(line: number): Form {
    const word = this.#someWord()
    this.#lines()
    this.#expect('in', 'case', line)
    const branches = []
    for (this.#lines(); this.at < this.text.length && this.#reserved() !== 'esac'; this.#lines()) {
      this.take(/\(/y)
      const patterns = [this.#someWord()]
      while (this.take(/[ \t]*\|/y)) patterns.push(this.#someWord())
      this.#expect(')', 'case', this.line)
      branches.push({ patterns, body: this.list([';;', 'esac']) })
      this.#accept(';;')
    }
    this.#expect('esac', 'case', line)
    return { kind: 'case', word, branches }
  }

  #conditional(line: number): Form {
    this.bashism('[[ ]]')
    const words: Word[] = []
    for (this.#lines(); this.at < this.text.length && !this.peek(/\]\](?=[\s;&|)]|$)/y); this.#lines()) {
      const isRegex = getUnquotedText(words.at(-1) ?? []) === '=~'
      const operator = isRegex ? undefined : this.take(/&&|\|\||[()<>]/y)?.[0]
      if (operator) words.push([{ kind: 'text', text: operator, quoted: false }])
      else words.push(isRegex ? this.word(' \t\n') : this.#someWord())
    }
    this.close(']]', '[[', line)
    return { kind: 'conditional', words }
  }

  #someWord(): Word {
    this.#blanks()
    if (this.peek(/[<>]\(/y))
      throw this.problem("a lab's shell has no process substitution", 'Use a pipe or a temporary file instead.')
    const word = this.word()
    if (word.length === 0) throw this.#unexpected()
    return word
  }

  #simple(line: number): Command {
    const command: Script['commands'][number] = {
      kind: 'simple',
      line,
      text: '',
      assignments: [],
      words: [],
      redirects: [],
    }
    const { assignments, words, redirects } = command
    const start = this.at
    const next = (): void => {
      command.text = this.text.slice(start, this.at)
      this.#blanks()
    }
    for (; !this.peek(COMMAND_END); next()) {
      if (this.#redirect(redirects)) continue
      const declaresArray =
        DECLARATIONS.includes(getUnquotedText(words[0] ?? []) ?? '') && this.peek(/\w+=\(/y) !== null
      const assignment = words.length === 0 || declaresArray ? this.#assignment() : null
      if (assignment) assignments.push(assignment)
      if (!assignment) words.push(this.#someWord())
      else if (declaresArray) words.push([{ kind: 'text', text: assignment.name, quoted: true }])
    }
    if (assignments.length + words.length + redirects.length === 0) throw this.#unexpected()
    this.found.commands.push(command)
    return command
  }

  #assignment(): Assignment | null {
    if (this.peek(/[A-Za-z_]\w*\[[^\]\s]*\]\+?=/y))
      throw this.problem("a lab's shell cannot assign to one item of an array", 'Append to it: items+=("one").')
    const [, name, plus] = this.take(/([A-Za-z_]\w*)(\+?)=/y) ?? []
    if (name === undefined) return null
    const appends = plus === '+'
    if (appends) this.bashism('+=')
    if (!this.take(/\(/y)) return { name, appends, value: this.word() }
    this.bashism('arrays')
    const items: Word[] = []
    for (this.#lines(); !this.take(/\)/y); this.#lines()) items.push(this.#someWord())
    return { name, appends, value: { items } }
  }

  #redirect(redirects: Redirect[]): boolean {
    this.#blanks()
    if (this.peek(/[<>]\(/y)) return false
    const [, number, written] = this.take(REDIRECT) ?? []
    if (written === undefined) return false
    const operator = ({ '<<-': '<<', '>|': '>', '<&': '>&' }[written] ?? written) as Redirect['operator']
    if (operator === '<<<' || operator.startsWith('&')) this.bashism(operator)
    const target = this.#someWord()
    const redirect = { fd: number ? Number(number) : written.startsWith('<') ? 0 : 1, operator, target }
    redirects.push(redirect)
    if (target[0]?.kind === 'text' && target[0].text.startsWith('/dev/tcp/')) this.bashism('/dev/tcp')
    if (operator === '<<') {
      const end = getLiteralText(target)
      if (end === null) throw this.problem('the end of a here-document has to be a plain word', 'Write <<END.')
      this.#documents.push({
        redirect,
        end,
        isLiteral: getUnquotedText(target) === null,
        stripsTabs: written === '<<-',
      })
      redirect.target = []
    }
    return true
  }

  #readDocuments(): void {
    for (const { redirect, end, isLiteral, stripsTabs } of this.#documents.splice(0)) {
      const first = this.line
      let text = ''
      while (this.at < this.text.length) {
        const written = this.take(/([^\n]*)\n?/y)![1]!
        const line = stripsTabs ? written.replace(/^\t+/, '') : written
        if (line === end) break
        text += `${line}\n`
      }
      redirect.target = isLiteral
        ? [{ kind: 'text', text, quoted: true }]
        : new Parser(text, first, this.found).document()
    }
  }
}
