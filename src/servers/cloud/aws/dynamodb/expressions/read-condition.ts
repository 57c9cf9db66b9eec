import { isScalar, compareValues } from '../data/compare.ts'
import type { Value, ValueType } from '../data/value.ts'
import { invalid } from '../error.ts'
import type { Comparator, Condition, FunctionName, Operand } from './condition.ts'
import { readPath, showPath } from './path.ts'
import type { Placeholders } from './placeholders.ts'
import { Problems } from './problems.ts'
import type { Tokens } from './tokens.ts'

/** What was read so far. Only the next token tells what `(a)` is; a function that does not exist could be either. */
interface Part {
  operand?: Operand
  condition?: Condition
  inParentheses?: boolean
}

const COMPARATORS: readonly string[] = ['=', '<>', '<', '<=', '>', '>='] satisfies Comparator[]
const KEYWORDS = new Set(['AND', 'OR', 'NOT', 'BETWEEN', 'IN'])
const OPERANDS: Readonly<Record<FunctionName, number>> = {
  attribute_exists: 1,
  attribute_not_exists: 1,
  attribute_type: 2,
  begins_with: 2,
  contains: 2,
  size: 1,
}
const TYPES: readonly string[] = ['B', 'NULL', 'SS', 'BOOL', 'L', 'BS', 'N', 'NS', 'S', 'M'] satisfies ValueType[]

const MAX_OPERATORS = 300
const MAX_IN_OPERANDS = 100

/** Stands where something is missing that has been noted as a problem. */
const UNKNOWN: Operand = { kind: 'path', path: [''] }
const UNKNOWN_CONDITION: Condition = { kind: 'and', all: [] }

/** Reads a condition, filter or key condition: AND binds tighter than OR, and NOT tighter than both. */
export class ConditionReader {
  readonly #tokens: Tokens
  readonly #placeholders: Placeholders
  readonly #problems = new Problems()
  #operators = 0
  #depth = 0

  constructor(tokens: Tokens, placeholders: Placeholders) {
    this.#tokens = tokens
    this.#placeholders = placeholders
  }

  read(): Condition {
    const condition = this.#condition(this.#or())
    if (!this.#tokens.atEnd) throw this.#tokens.error()
    this.#problems.throwGravest()
    return condition
  }

  #or(): Part {
    return this.#joined('or', () => this.#and())
  }
  #and(): Part {
    return this.#joined('and', () => this.#not())
  }

  #joined(kind: 'and' | 'or', part: () => Part): Part {
    const first = part()
    if (!this.#tokens.is(kind.toUpperCase())) return first
    const all = [this.#condition(first)]
    while (this.#tokens.takeIf(kind.toUpperCase())) {
      this.#count()
      all.push(this.#condition(part()))
    }
    return { condition: { kind, all } }
  }

  #not(): Part {
    if (!this.#tokens.takeIf('NOT')) return this.#comparison()
    this.#count()
    return { condition: { kind: 'not', condition: this.#condition(this.#not()) } }
  }

  #comparison(): Part {
    const first = this.#primary()
    const { text } = this.#tokens.next
    if (this.#tokens.next.kind === 'sign' && COMPARATORS.includes(text))
      return { condition: this.#compare(this.#operand(first), text as Comparator) }
    if (this.#tokens.is('BETWEEN')) return { condition: this.#between(this.#operand(first)) }
    if (this.#tokens.is('IN')) return { condition: this.#in(this.#operand(first)) }
    return first
  }

  #compare(first: Operand, comparator: Comparator): Condition {
    this.#tokens.take()
    this.#count()
    const operands: [Operand, Operand] = [first, this.#operand(this.#primary())]
    this.#checkDistinct(comparator, operands)
    if (comparator !== '=' && comparator !== '<>') this.#checkScalars(comparator, operands)
    return { kind: 'compare', comparator, operands }
  }

  #between(first: Operand): Condition {
    this.#tokens.take()
    this.#count()
    const lower = this.#operand(this.#primary())
    this.#tokens.expect('AND')
    const upper = this.#operand(this.#primary())
    this.#checkScalars('BETWEEN', [lower, upper])
    if (lower.kind === 'value' && upper.kind === 'value') this.#checkBounds(lower.value, upper.value)
    return { kind: 'between', operands: [first, lower, upper] }
  }

  #in(first: Operand): Condition {
    this.#tokens.take()
    this.#count()
    const members = this.#arguments()
    if (members.length > MAX_IN_OPERANDS)
      this.#problems.note(
        'operands',
        `The IN operator is provided with too many operands; number of operands: ${members.length}`,
      )
    return { kind: 'in', operands: [first, ...members] }
  }

  #primary(): Part {
    const { next, second } = this.#tokens
    if (next.text === '(') return this.#parentheses()
    if (next.kind === 'value') return { operand: this.#value() }
    if (next.kind === 'word' && KEYWORDS.has(next.text.toUpperCase())) throw this.#tokens.error()
    if (next.kind === 'word' && second?.text === '(') return this.#function()
    return { operand: { kind: 'path', path: readPath(this.#tokens, this.#placeholders, this.#problems) } }
  }

  #parentheses(): Part {
    this.#tokens.take()
    // Each pair that has a purpose belongs to an operator.
    if (++this.#depth > MAX_OPERATORS) throw invalid(REDUNDANT)
    const inner = this.#or()
    this.#tokens.expect(')')
    this.#depth--
    if (inner.inParentheses) this.#problems.note('parentheses', REDUNDANT)
    return { ...inner, inParentheses: true }
  }

  #value(): Operand {
    const { text } = this.#tokens.take()
    const value = this.#placeholders.value(text)
    if (!value)
      this.#problems.note(
        'value',
        `An expression attribute value used in expression is not defined; attribute value: ${text}`,
      )
    return value ? { kind: 'value', value } : UNKNOWN
  }

  #arguments(): Operand[] {
    this.#tokens.expect('(')
    const operands = this.#tokens.list(() => this.#operand(this.#primary()))
    this.#tokens.expect(')')
    return operands
  }

  #function(): Part {
    const name = this.#tokens.take().text
    this.#count()
    const operands = this.#arguments()
    if (!Object.hasOwn(OPERANDS, name)) {
      this.#problems.note('function', `Invalid function name; function: ${name}`)
      return { operand: UNKNOWN, condition: UNKNOWN_CONDITION }
    }
    const wanted = OPERANDS[name as FunctionName]
    if (operands.length === wanted) this.#checkOperands(name as FunctionName, operands)
    else
      this.#problems.note(
        'operands',
        `Incorrect number of operands for operator or function; operator or function: ${name}, number of operands: ${operands.length}`,
      )
    if (name === 'size') return { operand: { kind: 'size', of: operands[0]! } }
    return { condition: { kind: 'function', name: name as Exclude<FunctionName, 'size'>, operands } }
  }

  #checkOperands(name: FunctionName, operands: Operand[]): void {
    this.#checkDistinct(name, operands)
    const [first, second] = operands
    if (name.startsWith('attribute_') && first!.kind !== 'path') {
      this.#problems.note('type', `Operator or function requires a document path; operator or function: ${name}`)
    }
    if (name === 'begins_with') this.#checkTypes(name, operands, ['S', 'B'])
    if (name === 'size') this.#checkTypes(name, operands, ['S', 'B', 'SS', 'NS', 'BS', 'L', 'M'])
    if (name !== 'attribute_type') return
    if (second!.kind !== 'value' || second!.value.type !== 'S') {
      const type = typeOf(second!) ?? '{NS,SS,L,BS,N,M,B,BOOL,NULL,S}'
      this.#problems.note('type', `${WRONG_TYPE}${name}, operand type: ${type}`)
    } else if (!TYPES.includes(second!.value.value)) {
      this.#problems.note(
        'type',
        `Invalid attribute type name found; type: ${second!.value.value}, valid types: {${TYPES.join(',')}}`,
      )
    }
  }

  #checkScalars(operator: string, operands: Operand[]): void {
    this.#checkTypes(operator, operands, ['S', 'N', 'B'])
  }

  #checkTypes(name: string, operands: Operand[], types: ValueType[]): void {
    const wrong = operands.map(typeOf).find((type) => type !== undefined && !types.includes(type))
    if (wrong) this.#problems.note('type', `${WRONG_TYPE}${name}, operand type: ${wrong}`)
  }

  #checkDistinct(operator: string, [first, second]: Operand[]): void {
    if (
      first?.kind !== 'path' ||
      second?.kind !== 'path' ||
      first === UNKNOWN ||
      showPath(first.path) !== showPath(second.path)
    )
      return
    this.#problems.note(
      'distinct',
      'The first operand must be distinct from the remaining operands for this operator or function; ' +
        `operator: ${operator}, first operand: ${showPath(first.path)}`,
    )
  }

  #checkBounds(lower: Value, upper: Value): void {
    const difference = compareValues(lower, upper)
    if (!isScalar(lower) || !isScalar(upper) || (difference !== null && difference <= 0)) return
    const rule =
      difference === null
        ? 'requires same data type for lower and upper bounds'
        : 'requires upper bound to be greater than or equal to lower bound'
    const shown = [lower, upper].map(({ type, value }) => `AttributeValue: {${type}:${value}}`)
    this.#problems.note(
      'type',
      `The BETWEEN operator ${rule}; lower bound operand: ${shown[0]}, upper bound operand: ${shown[1]}`,
    )
  }

  #condition(part: Part): Condition {
    if (part.condition) return part.condition
    if (part.operand!.kind !== 'size') throw this.#tokens.error()
    this.#noteMisuse('size')
    return UNKNOWN_CONDITION
  }

  #operand(part: Part): Operand {
    if (part.operand) return part.operand
    if (part.condition!.kind !== 'function') throw this.#tokens.error()
    this.#noteMisuse(part.condition!.name)
    return UNKNOWN
  }

  #noteMisuse(name: string): void {
    this.#problems.note('use', `The function is not allowed to be used this way in an expression; function: ${name}`)
  }

  #count(): void {
    if (++this.#operators > MAX_OPERATORS)
      throw invalid(`The expression contains too many operators; operator count: ${this.#operators}`)
  }
}

const REDUNDANT = 'The expression has redundant parentheses;'
const WRONG_TYPE = 'Incorrect operand type for operator or function; operator or function: '

const typeOf = (operand: Operand): ValueType | undefined =>
  operand.kind === 'value' ? operand.value.type : operand.kind === 'size' ? 'N' : undefined
