import { parseStringLiteral } from '../../promql/literals.ts'
import { tokenizeTemplate, type Piece, type Token } from './tokens.ts'
import { TemplateError, type Value } from './value.ts'

/** `from`: where it begins in the text. `source`: as it is written there, for messages. */
interface Written {
  from: number
  source: string
}

export type Operand = Written &
  (
    | { type: 'constant'; value: Value }
    | { type: 'dot'; fields: string[] }
    | { type: 'variable'; name: string; fields: string[] }
    | { type: 'function'; name: string }
    | { type: 'brackets'; pipeline: Pipeline; fields: string[] }
  )
/** An operand with its arguments. */
export type Command = Written & { words: Operand[] }
/** `variables`: those that it sets, which are new or, with `assigns`, known. */
export interface Pipeline {
  variables: string[]
  assigns: boolean
  commands: Command[]
}

export type Node =
  | { type: 'text'; text: string }
  | { type: 'action'; pipeline: Pipeline }
  | { type: 'if' | 'with' | 'range'; pipeline: Pipeline; body: Node[]; otherwise: Node[] }
  | { type: 'template'; name: string; pipeline: Pipeline | null }
  | { type: 'break' | 'continue' }

export interface Template {
  text: string
  name: string
  nodes: Node[]
  definitions: Map<string, Node[]>
}

/**
 * Reads a template of Go's text/template. Throws a TemplateError. `isFunction`: which names can be called. Source:
 * https://pkg.go.dev/text/template
 */
export function parseTemplate(text: string, name: string, isFunction: (name: string) => boolean): Template {
  return new Reader(text, name, isFunction).whole()
}

class Reader {
  readonly #text: string
  readonly #name: string
  readonly #isFunction: (name: string) => boolean
  readonly #definitions = new Map<string, Node[]>()
  readonly #pieces: Piece[]
  #next = 0
  /** What is left of the action that is being read. */
  #tokens: Token[] = []
  #at = 0
  #variables = ['$']

  constructor(text: string, name: string, isFunction: (name: string) => boolean) {
    this.#text = text
    this.#name = name
    this.#isFunction = isFunction
    this.#pieces = tokenizeTemplate(text, (problem, at) => this.#fail(problem, at))
  }

  whole(): Template {
    const { nodes, end } = this.#nodes()
    if (end !== '') this.#fail(`unexpected {{${end}}}`)
    return { text: this.#text, name: this.#name, nodes, definitions: this.#definitions }
  }

  #fail(problem: string, at = this.#at): never {
    throw new TemplateError(`template: ${this.#name}:${this.#text.slice(0, at).split('\n').length}: ${problem}`)
  }

  #take(): Token | undefined {
    const token = this.#tokens.shift()
    this.#at = token?.from ?? this.#at
    return token
  }

  #isNext(sign: string): boolean {
    return this.#tokens[0]?.kind === 'sign' && this.#tokens[0].text === sign
  }

  /** Up to {{end}}, {{else}} or the end of the text. */
  #nodes(): { nodes: Node[]; end: 'end' | 'else' | '' } {
    const nodes: Node[] = []
    for (let piece = this.#pieces[this.#next++]; piece; piece = this.#pieces[this.#next++]) {
      if ('text' in piece) {
        nodes.push({ type: 'text', text: piece.text })
        continue
      }
      this.#tokens = [...piece.tokens]
      this.#at = piece.from
      const word = this.#tokens[0]?.text
      if (word === 'end' || word === 'else') {
        this.#take()
        return { nodes, end: word }
      }
      const node = this.#action()
      if (node) nodes.push(node)
    }
    return { nodes, end: '' }
  }

  #action(): Node | null {
    const word = this.#tokens[0]?.kind === 'word' ? this.#tokens[0].text : ''
    switch (word) {
      case 'if':
      case 'with':
      case 'range':
        this.#take()
        return this.#branch(word)
      case 'break':
      case 'continue':
        return { type: word }
      case 'define':
        this.#take()
        return this.#define()
      case 'template': {
        this.#take()
        const name = this.#string('template clause')
        return { type: 'template', name, pipeline: this.#tokens.length > 0 ? this.#pipeline('template clause') : null }
      }
      default:
        return { type: 'action', pipeline: this.#pipeline('command') }
    }
  }

  #string(where: string): string {
    const token = this.#take()
    return token?.kind === 'constant' && /^["`]/.test(token.text)
      ? parseStringLiteral(token.text)
      : this.#fail(`unexpected ${JSON.stringify(token?.text ?? '}}')} in ${where}`)
  }

  #define(): null {
    const name = this.#string('define clause')
    const before = this.#variables
    this.#variables = ['$']
    const { nodes, end } = this.#nodes()
    if (end !== 'end') this.#fail(end === '' ? 'unexpected EOF' : 'unexpected {{else}} in define clause')
    this.#variables = before
    this.#definitions.set(name, nodes)
    return null
  }

  /** `{{else if ...}}` is an if of its own in the other branch. Both end at the same {{end}}. */
  #branch(type: 'if' | 'with' | 'range'): Node {
    const known = this.#variables.length
    const pipeline = this.#pipeline(type)
    const { nodes: body, end } = this.#nodes()
    let otherwise: Node[] = []
    if (end === 'else' && this.#tokens[0]?.text === type && type !== 'range') {
      this.#take()
      otherwise = [this.#branch(type)]
    } else if (end === 'else') {
      if (this.#tokens.length > 0) this.#fail(`unexpected ${JSON.stringify(this.#tokens[0]!.text)} in else clause`)
      const rest = this.#nodes()
      if (rest.end !== 'end') this.#fail(rest.end === '' ? 'unexpected EOF' : 'unexpected {{else}}')
      otherwise = rest.nodes
    } else if (end === '') this.#fail('unexpected EOF')
    this.#variables.length = known
    return { type, pipeline, body, otherwise }
  }

  /** The rest of the action, or everything up to the closing bracket. */
  #pipeline(where: string, isInside = false): Pipeline {
    const { variables, assigns } = this.#declared(where)
    const commands = [this.#command(where)]
    while (this.#isNext('|')) {
      this.#take()
      commands.push(this.#command(where))
    }
    if (isInside && !this.#isNext(')')) this.#fail('unclosed left paren')
    if (!isInside && this.#tokens.length > 0)
      this.#fail(`unexpected ${JSON.stringify(this.#tokens[0]!.text)} in ${where}`)
    const late = commands.findIndex(
      ({ words: [first] }, i) =>
        i > 0 && (first?.type === 'constant' || (first?.type === 'dot' && first.fields.length === 0)),
    )
    if (late > 0) this.#fail(`non executable command in pipeline stage ${late + 1}`)
    if (!assigns) this.#variables.push(...variables)
    return { variables, assigns, commands }
  }

  /** `$x :=`, `$x =` and, of a range, `$i, $x :=`. */
  #declared(where: string): Pick<Pipeline, 'variables' | 'assigns'> {
    const [first, second, third] = this.#tokens
    const isPair = where === 'range' && first?.kind === 'variable' && second?.text === ',' && third?.kind === 'variable'
    const sign = isPair ? this.#tokens[3] : second
    if (first?.kind !== 'variable' || sign?.kind !== 'sign' || !/^:?=$/.test(sign.text))
      return { variables: [], assigns: false }
    const variables = isPair ? [first.text, third.text] : [first.text]
    this.#tokens.splice(0, isPair ? 4 : 2)
    const assigns = sign.text === '='
    if (assigns) for (const name of variables) this.#checkVariable(name)
    return { variables, assigns }
  }

  #command(where: string): Command {
    const words: Operand[] = []
    while (this.#tokens.length > 0 && !this.#isNext('|') && !this.#isNext(')')) words.push(this.#operand(where))
    const [first, last] = [words[0], words.at(-1)]
    if (!first || !last) return this.#fail(`missing value for ${where}`)
    return { from: first.from, source: this.#text.slice(first.from, last.from + last.source.length), words }
  }

  #operand(where: string): Operand {
    const { kind, text, from } = this.#take()!
    const written = { from, source: text }
    const [name = '', ...fields] = text.split('.')
    switch (kind) {
      case 'constant':
        return { ...written, type: 'constant', value: constantIn(text) }
      case 'field':
        return { ...written, type: 'dot', fields: text === '.' ? [] : fields }
      case 'variable':
        this.#checkVariable(name)
        return { ...written, type: 'variable', name, fields }
      case 'sign':
        return text === '(' ? this.#brackets(from) : this.#fail(`unexpected ${JSON.stringify(text)} in ${where}`)
      case 'word':
        if (text === 'nil') return { ...written, type: 'constant', value: null }
        if (text === 'true' || text === 'false') return { ...written, type: 'constant', value: text === 'true' }
        return this.#isFunction(text)
          ? { ...written, type: 'function', name: text }
          : this.#fail(`function ${JSON.stringify(text)} not defined`)
    }
  }

  #brackets(from: number): Operand {
    const pipeline = this.#pipeline('parenthesized pipeline', true)
    const closing = this.#take()!
    const after = this.#tokens[0]
    const hasFields = after?.kind === 'field' && after.isGlued && after.text !== '.'
    if (hasFields) this.#take()
    const source = this.#text.slice(from, hasFields ? after.from + after.text.length : closing.from + 1)
    return { type: 'brackets', from, source, pipeline, fields: hasFields ? after.text.split('.').slice(1) : [] }
  }

  #checkVariable(name: string): void {
    if (!this.#variables.includes(name)) this.#fail(`undefined variable ${JSON.stringify(name)}`)
  }
}

/** A text, a letter (its number), an int or a float64. */
function constantIn(text: string): Value {
  if (/^["`]/.test(text)) return parseStringLiteral(text)
  if (text.startsWith("'")) return BigInt(parseStringLiteral(`"${text.slice(1, -1)}"`).codePointAt(0)!)
  const [, sign, digits = ''] = /^([-+]?)(.*)$/.exec(text.replaceAll('_', ''))!
  const number = /^(\d+|0x[\da-f]+)$/i.test(digits) ? BigInt(digits) : Number(digits)
  return sign === '-' ? -number : number
}
