import { formatGoValue } from './format.ts'
import type { Command, Node, Operand, Pipeline, Template } from './parse.ts'
import { isTrue, TemplateError, getGoTypeName, WrongType, type Value } from './value.ts'

/** A function of templates. `takes`: how many arguments, at least and at most. Throws an Error with the reason. */
export interface TemplateFunction {
  takes: readonly [least: number, most: number]
  run(...values: Value[]): Value
}

/** A `break` or `continue` on its way to its range. */
type LoopControl = 'break' | 'continue' | null

/** Carries a template out. Throws a TemplateError with Go's words. */
export function execute(template: Template, data: Value, functions: ReadonlyMap<string, TemplateFunction>): string {
  const execution = new Execution(template, functions)
  execution.variables.push({ name: '$', value: data })
  execution.walk(template.nodes, data)
  return execution.output
}

/** Templates that call each other without end. */
const MAX_DEPTH = 1000

class Execution {
  output = ''
  variables: { name: string; value: Value }[] = []
  readonly #template: Template
  readonly #functions: ReadonlyMap<string, TemplateFunction>
  #depth = 0

  constructor(template: Template, functions: ReadonlyMap<string, TemplateFunction>) {
    this.#template = template
    this.#functions = functions
  }

  walk(nodes: readonly Node[], dot: Value): LoopControl {
    for (const node of nodes) {
      const control = this.#step(node, dot)
      if (control) return control
    }
    return null
  }

  #fail(place: { from: number; source: string } | Operand, problem: string): never {
    const { from, source } = place
    // The place of a field is behind its variable.
    const before = this.#template.text
      .slice(0, 'type' in place && place.type === 'variable' ? from + place.name.length : from)
      .split('\n')
    const { name } = this.#template
    throw new TemplateError(
      `template: ${name}:${before.length}:${new TextEncoder().encode(before.at(-1)).length}: executing ${JSON.stringify(name)} at <${source}>: ${problem}`,
    )
  }

  #step(node: Node, dot: Value): LoopControl {
    switch (node.type) {
      case 'text':
        this.output += node.text
        return null
      case 'break':
      case 'continue':
        return node.type
      case 'action': {
        const value = this.#pipeline(node.pipeline, dot)
        if (node.pipeline.variables.length === 0) this.output += formatGoValue(value)
        return null
      }
      case 'template': {
        const nodes = this.#template.definitions.get(node.name)
        const where = { from: 0, source: `{{template ${JSON.stringify(node.name)}}}` }
        if (!nodes) return this.#fail(where, `template ${JSON.stringify(node.name)} not defined`)
        if (this.#depth >= MAX_DEPTH) return this.#fail(where, `exceeded maximum template depth (${MAX_DEPTH})`)
        const value = node.pipeline ? this.#pipeline(node.pipeline, dot) : null
        const own = this.variables
        this.variables = [{ name: '$', value }]
        this.#depth++
        this.walk(nodes, value)
        this.#depth--
        this.variables = own
        return null
      }
      default:
        return this.#branch(node, dot)
    }
  }

  #branch({ type, pipeline, body, otherwise }: Extract<Node, { body: Node[] }>, dot: Value): LoopControl {
    const known = this.variables.length
    const value = this.#pipeline(pipeline, dot)
    let control: LoopControl = null
    if (type === 'range') control = this.#range(pipeline, value, body, otherwise, dot)
    else if (isTrue(value)) control = this.walk(body, type === 'with' ? value : dot)
    else control = this.walk(otherwise, dot)
    this.variables.length = known
    return control
  }

  #range(pipeline: Pipeline, value: Value, body: readonly Node[], otherwise: readonly Node[], dot: Value): LoopControl {
    const entries = this.#entriesOf(pipeline, value)
    if (entries.length === 0) return this.walk(otherwise, dot)
    const known = this.variables.length
    for (const [key, one] of entries) {
      const [first, second] = pipeline.variables
      if (first !== undefined) this.#set(second === undefined ? first : second, one, pipeline.assigns)
      if (first !== undefined && second !== undefined) this.#set(first, key, pipeline.assigns)
      const control = this.walk(body, one)
      this.variables.length = known
      if (control === 'break') break
    }
    return null
  }

  #entriesOf({ commands }: Pipeline, value: Value): [key: Value, value: Value][] {
    if (Array.isArray(value)) return value.map((one, i) => [BigInt(i), one])
    if (value instanceof Map) return [...value].sort(([a], [b]) => (a < b ? -1 : 1))
    if (typeof value === 'bigint')
      return Array.from({ length: Math.max(0, Math.min(Number(value), 10_000)) }, (_, i) => [BigInt(i), BigInt(i)])
    return value === null ? [] : this.#fail(commands[0]!, `range can't iterate over ${formatGoValue(value)}`)
  }

  #set(name: string, value: Value, assigns: boolean): void {
    const known = assigns ? this.variables.findLast((one) => one.name === name) : undefined
    if (known) known.value = value
    else this.variables.push({ name, value })
  }

  #pipeline({ variables, assigns, commands }: Pipeline, dot: Value): Value {
    let value: Value | undefined
    for (const command of commands) value = this.#command(command, dot, value)
    // A range sets its variables for each of its values.
    if (variables.length === 1) this.#set(variables[0]!, value!, assigns)
    return value!
  }

  /** `piped`: the result of the command before it, which is its last argument. */
  #command(command: Command, dot: Value, piped: Value | undefined): Value {
    const [first, ...rest] = command.words as [Operand, ...Operand[]]
    if (first.type === 'function') return this.#call(command, first.name, rest, dot, piped)
    if (rest.length > 0 || piped !== undefined) {
      const isField = (first.type === 'dot' || first.type === 'variable') && first.fields.length > 0
      return this.#fail(
        first,
        isField
          ? `${first.fields.at(-1)} is not a method but has arguments`
          : `can't give argument to non-function ${first.source}`,
      )
    }
    return this.#value(first, dot)
  }

  #value(operand: Operand, dot: Value): Value {
    switch (operand.type) {
      case 'constant':
        return operand.value
      case 'dot':
        return this.#fields(operand, dot, operand.fields)
      case 'variable':
        return this.#fields(
          operand,
          this.variables.findLast(({ name }) => name === operand.name)!.value,
          operand.fields,
        )
      case 'function':
        return this.#call({ ...operand, words: [operand] }, operand.name, [], dot, undefined)
      case 'brackets':
        return this.#fields(operand, this.#pipeline(operand.pipeline, dot), operand.fields)
    }
  }

  #fields(operand: Operand, from: Value, fields: readonly string[]): Value {
    return fields.reduce((value, field): Value => {
      if (value instanceof Map) return value.get(field) ?? ''
      if (value === null) return this.#fail(operand, `nil data; no entry for key ${JSON.stringify(field)}`)
      if (typeof value !== 'object' || Array.isArray(value) || !Object.hasOwn(value, field))
        return this.#fail(operand, `can't evaluate field ${field} in type ${getGoTypeName(value)}`)
      return value[field]!
    }, from)
  }

  #call(command: Command, name: string, words: readonly Operand[], dot: Value, piped: Value | undefined): Value {
    // The rest is not computed once the result is clear.
    if (name === 'and' || name === 'or') {
      let value: Value | undefined
      for (const word of words) {
        value = this.#value(word, dot)
        if (isTrue(value) === (name === 'or')) return value
      }
      return piped ?? value ?? this.#fail(command, `wrong number of args for ${name}: want at least 1 got 0`)
    }
    const {
      takes: [least, most],
      run,
    } = this.#functions.get(name)!
    const values = [...words.map((word) => this.#value(word, dot)), ...(piped === undefined ? [] : [piped])]
    if (values.length < least || values.length > most)
      return this.#fail(
        command.words[0]!,
        `wrong number of args for ${name}: want ${most > least ? 'at least ' : ''}${least} got ${values.length}`,
      )
    try {
      return run(...values)
    } catch (error) {
      if (error instanceof TemplateError) throw error
      const { message } = error as Error
      return this.#fail(command, error instanceof WrongType ? message : `error calling ${name}: ${message}`)
    }
  }
}
