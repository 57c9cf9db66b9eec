import { parser } from '@prometheus-io/lezer-promql'
import type { SyntaxNode, Tree } from '@lezer/common'
import { formatThousands, SERVER_LIMITS } from '../../contract/limits.ts'
import { PromqlError, type SourceRange } from './errors.ts'
import type {
  Aggregation,
  Call,
  Expression,
  Kind,
  Matching,
  Operation,
  Operator,
  Selector,
  Subquery,
} from './expression.ts'
import { FUNCTIONS } from './functions/registry.ts'
import { NAME } from './labels.ts'
import { parsePromDuration, parseNumberLiteral, parseStringLiteral } from './literals.ts'
import { matcher, type Matcher, type MatchOperator } from './matchers.ts'

/** `experimental`: allows functions that a server supports only with --enable-feature=promql-experimental-functions. */
export interface ParseOptions {
  experimental?: boolean
}

/** Parses an expression and checks its types. Throws a PromqlError with the position of the mistake. */
export function parse(text: string, options: ParseOptions = {}): Expression {
  const key = `${options.experimental === true} ${text}`
  const expression = known.get(key) ?? new Reader(text, options).whole()
  if (known.size < MAX_CACHED_EXPRESSIONS) known.set(key, expression)
  return expression
}

/** Rules and dashboards evaluate the same few expressions again and again. */
const known = new Map<string, Expression>()
const MAX_CACHED_EXPRESSIONS = 1000

const TOO_DEEP = `the expression is nested too deeply: a lab reads ${formatThousands(SERVER_LIMITS.queryLevels)} levels`

const WITH_PARAMETER: Record<string, Kind> = {
  topk: 'scalar',
  bottomk: 'scalar',
  quantile: 'scalar',
  limitk: 'scalar',
  limit_ratio: 'scalar',
  count_values: 'string',
}
const EXPERIMENTAL_AGGREGATIONS = new Set(['limitk', 'limit_ratio'])
const KIND_NAMES: Record<Kind, string> = {
  scalar: 'scalar',
  string: 'string',
  vector: 'instant vector',
  matrix: 'range vector',
}

/** The parser's names for expressions with a suffix. */
const SUFFIXED = new Set(['MatrixSelector', 'SubqueryExpr', 'OffsetExpr', 'StepInvariantExpr'])

class Reader {
  readonly #text: string
  readonly #options: ParseOptions
  /** Ranges, `offset` and `@`, by the end of the operand to which they belong. */
  readonly #misplaced = new Map<number, SyntaxNode[]>()

  constructor(text: string, options: ParseOptions) {
    this.#text = text
    this.#options = options
  }

  whole(): Expression {
    // The parser does not support numbers that end in a point.
    const text = this.#text.replace(
      /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`|#.*|(?<![\w:.])\d+\.(?![\w.])/g,
      (token) => (/^\d/.test(token) ? token.replace('.', ' ') : token),
    )
    const tree = parser.parse(text)
    let broken: SourceRange | null = null
    let levels = 0
    tree.iterate({
      enter: ({ type, from, to }) => {
        if (type.isError) broken ??= { from, to }
        if (++levels > SERVER_LIMITS.queryLevels) throw new PromqlError(TOO_DEEP, { from, to })
      },
      leave: () => void levels--,
    })
    if (broken) this.#refuse(broken)
    const top = parser.parse(this.#withoutMisplaced(tree, text)).topNode.getChild('Expr')
    return top ? this.#read(top) : fail('no expression found in input', tree.topNode)
  }

  /**
   * In the parser's tree, `[5m]`, `offset` and `@` apply to all of `a + b` instead of `b`, and the operators after them
   * bind incorrectly. So they are stored for the right operand, and the text is parsed again without them.
   */
  #withoutMisplaced(tree: Tree, text: string): string {
    let rest = text
    tree.iterate({
      enter: ({ node }) => {
        if (!SUFFIXED.has(node.name)) return
        let operand = node.getChild('Expr')!
        while (SUFFIXED.has(operand.name)) operand = operand.getChild('Expr')!
        if (operand.name !== 'BinaryExpr' && operand.name !== 'UnaryExpr') return
        // The outermost suffix comes first.
        this.#misplaced.set(operand.to, [node, ...(this.#misplaced.get(operand.to) ?? [])])
        rest = rest.slice(0, operand.to) + ' '.repeat(node.to - operand.to) + rest.slice(node.to)
      },
    })
    return rest
  }

  /** The parser reports only where it stopped. */
  #refuse({ from, to }: SourceRange): never {
    const called = /([A-Za-z_]\w*)\s*$/.exec(this.#text.slice(0, from))?.[1]
    if (this.#text.trim() === '') throw new PromqlError('no expression found in input', { from, to })
    if (called && this.#text[from] === '(')
      throw new PromqlError(`unknown function with name ${JSON.stringify(called)}`, {
        from: from - called.length,
        to: from,
      })
    const found =
      this.#text.slice(from).trim() === ''
        ? 'end of input'
        : JSON.stringify(this.#text.slice(from, Math.max(to, from + 1)))
    throw new PromqlError(`unexpected ${found}`, { from, to })
  }

  #read(node: SyntaxNode): Expression {
    if (node.name === 'BinaryExpr') return this.#operation(node)
    if (node.name === 'UnaryExpr') return this.#signed(node)
    return (this.#misplaced.get(node.to) ?? []).reduce(
      (of, suffix) => this.#followed(suffix, of, node),
      this.#operand(node),
    )
  }

  #operand(node: SyntaxNode): Expression {
    const place = { from: node.from, to: node.to }
    switch (node.name) {
      case 'NumberDurationLiteral':
        return { type: 'number', kind: 'scalar', place, value: parseNumberLiteral(this.#of(node)) }
      case 'StringLiteral':
        return { type: 'text', kind: 'string', place, value: parseStringLiteral(this.#of(node)) }
      case 'ParenExpr':
        return this.#inside(node)
      case 'VectorSelector':
        return this.#selector(node)
      case 'FunctionCall':
        return this.#call(node)
      case 'AggregateExpr':
        return this.#aggregation(node)
      default:
        return SUFFIXED.has(node.name)
          ? this.#followed(node, this.#inside(node), node.getChild('Expr')!)
          : fail(`${this.#of(node)} is not supported`, node)
    }
  }

  /** Applies the range, `offset` or `@` that follows an operand. */
  #followed(node: SyntaxNode, of: Expression, operand: SyntaxNode): Expression {
    const place = { from: operand.from, to: node.to }
    if (node.name === 'OffsetExpr')
      return this.#shifted(of, node, (one) => {
        one.offset += this.#duration(node.getChild('OffsetDurationExpr')!)
      })
    if (node.name === 'StepInvariantExpr')
      return this.#shifted(of, node, (one) => {
        one.at = this.#moment(node)
      })
    const [range, step] = node.getChildren('DurationExpr').map((one) => this.#duration(one))
    if (node.name === 'SubqueryExpr') {
      if (of.kind !== 'vector' && of.kind !== 'scalar')
        return fail(`subquery is only allowed on instant vector, got ${KIND_NAMES[of.kind]} instead`, node)
      return { type: 'subquery', kind: 'matrix', place, of, range: range!, step: step ?? null, offset: 0, at: null }
    }
    if (of.type !== 'selector' || operand.name === 'ParenExpr')
      return fail('ranges only allowed for vector selectors', node)
    if (of.offset !== 0 || of.at !== null) return fail('no offset or @ modifiers allowed before range', node)
    return { type: 'range', kind: 'matrix', place, selector: of, range: range! }
  }

  #signed(node: SyntaxNode): Expression {
    const of = this.#inside(node)
    if (of.kind !== 'vector' && of.kind !== 'scalar')
      return fail(
        `unary expression only allowed on expressions of type scalar or instant vector, got ${KIND_NAMES[of.kind]}`,
        node,
      )
    return this.#of(node).startsWith('-')
      ? { type: 'negation', kind: of.kind, place: { from: node.from, to: node.to }, of }
      : of
  }

  #of(node: SyntaxNode): string {
    return this.#text.slice(node.from, node.to)
  }

  #inside(node: SyntaxNode): Expression {
    return this.#read(node.getChild('Expr')!)
  }

  /** Calculations with durations need a server flag that is off by default. */
  #duration(node: SyntaxNode): number {
    const [, sign, text = ''] = /^([+-]?)\s*(.*)$/s.exec(this.#of(node))!
    const ms = parsePromDuration(text) ?? Number(text) * 1000
    if (!Number.isFinite(ms)) fail(`${text} is not a duration such as 5m`, node)
    if (ms === 0 && node.name === 'DurationExpr') fail('duration must be greater than 0', node)
    return sign === '-' ? -ms : ms
  }

  #moment(node: SyntaxNode): number | 'start' | 'end' {
    const literal = node.getChildren('NumberDurationLiteral').at(-1)
    if (!literal) return node.getChild('AtModifierPreprocessors')!.getChild('AtStart') ? 'start' : 'end'
    const ms = Math.round(parseNumberLiteral(this.#of(literal)) * 1000)
    return Number.isFinite(ms) ? ms : fail(`timestamp out of bounds for @ modifier: ${this.#of(literal)}`, literal)
  }

  #shifted(of: Expression, node: SyntaxNode, shift: (one: Selector | Subquery) => void): Expression {
    const one = of.type === 'range' ? of.selector : of
    if (one.type !== 'selector' && one.type !== 'subquery')
      return fail('offset and @ must follow a selector or a subquery', node)
    shift(one)
    return of
  }

  #selector(node: SyntaxNode): Selector {
    const matchers: Matcher[] = []
    const name = node.getChild('Identifier')
    if (name) matchers.push(matcher(NAME, '=', this.#of(name)))
    for (let one = node.getChild('LabelMatchers')?.firstChild; one; one = one.nextSibling) {
      if (one.name === 'QuotedLabelName') matchers.push(matcher(NAME, '=', parseStringLiteral(this.#of(one))))
      else matchers.push(this.#matcher(one))
    }
    if (name && matchers.slice(1).some((one) => one.name === NAME && one.operator === '='))
      return fail('metric name must not be set twice', node)
    if (matchers.every(({ matches }) => matches('')))
      return fail('vector selector must contain at least one non-empty matcher', node)
    return { type: 'selector', kind: 'vector', place: { from: node.from, to: node.to }, matchers, offset: 0, at: null }
  }

  #matcher(node: SyntaxNode): Matcher {
    const [name, operator, value] = [node.firstChild!, node.getChild('MatchOp')!, node.lastChild!]
    try {
      return matcher(this.#name(name), this.#of(operator) as MatchOperator, parseStringLiteral(this.#of(value)))
    } catch (error) {
      return error instanceof PromqlError ? fail(error.message, value) : fail(String(error), value)
    }
  }

  #name(node: SyntaxNode): string {
    return node.name === 'LabelName' ? this.#of(node) : parseStringLiteral(this.#of(node))
  }

  #names(node: SyntaxNode | null): string[] {
    return node
      ? [...node.getChildren('LabelName'), ...node.getChildren('QuotedLabelName')].map((one) => this.#name(one))
      : []
  }

  #arguments(node: SyntaxNode): Expression[] {
    return node
      .getChild('FunctionCallBody')!
      .getChildren('Expr')
      .map((one) => this.#read(one))
  }

  #call(node: SyntaxNode): Call {
    const name = this.#of(node.firstChild!)
    const known = FUNCTIONS.get(name)
    if (!known) return fail(`the function ${name} is not supported`, node)
    if (known.experimental && !this.#options.experimental)
      return fail(`function ${JSON.stringify(name)} is not enabled`, node)
    const of = this.#arguments(node)
    const { takes, least = takes.length, repeats } = known
    if (of.length < least || (of.length > takes.length && !repeats)) {
      return fail(
        `expected ${least < takes.length || repeats ? 'at least ' : ''}${least} argument(s) in call to ${JSON.stringify(name)}, got ${of.length}`,
        node,
      )
    }
    for (const [i, one] of of.entries())
      this.#expect(one, takes[Math.min(i, takes.length - 1)]!, `call to function ${JSON.stringify(name)}`)
    return { type: 'call', kind: known.gives, place: { from: node.from, to: node.to }, name, of }
  }

  #aggregation(node: SyntaxNode): Aggregation {
    const name = this.#of(node.getChild('AggregateOp')!).toLowerCase()
    if (EXPERIMENTAL_AGGREGATIONS.has(name) && !this.#options.experimental)
      return fail(`${name}() is experimental and must be enabled`, node)
    const all = this.#arguments(node)
    const wanted = WITH_PARAMETER[name]
    if (all.length !== (wanted ? 2 : 1))
      return fail(
        `wrong number of arguments for aggregate expression provided, expected ${wanted ? 2 : 1}, got ${all.length}`,
        node,
      )
    const [of, parameter = null] = all.reverse() as [Expression, Expression?]
    if (parameter) this.#expect(parameter, wanted!, 'aggregation parameter')
    this.#expect(of, 'vector', 'aggregation expression')
    const modifier = node.getChild('AggregateModifier')
    const names = this.#names(modifier?.getChild('GroupingLabels') ?? null)
    const without = modifier?.getChild('Without') != null
    return {
      type: 'aggregation',
      kind: 'vector',
      place: { from: node.from, to: node.to },
      name,
      parameter,
      of,
      names: without ? [...names, NAME] : names,
      without,
    }
  }

  #operation(node: SyntaxNode): Expression {
    const [left, right] = node.getChildren('Expr').map((one) => this.#read(one)) as [Expression, Expression]
    const sign = node.getChildren('Expr')[0]!.nextSibling!
    const operator = this.#of(sign).toLowerCase() as Operator
    if (!OPERATORS.has(operator)) return fail(`the operator ${operator} is not supported`, sign)
    const [isSet, isComparison] = [SETS.has(operator), COMPARISONS.has(operator)]
    const bool = node.getChild('BoolModifier') !== null
    const clause = node.getChild('MatchingModifierClause')
    for (const one of [left, right])
      if (one.kind !== 'vector' && one.kind !== 'scalar')
        fail('binary expression must contain only scalar and instant vector types', node)
    const kind = left.kind === 'scalar' && right.kind === 'scalar' ? 'scalar' : 'vector'
    if (node.getChild('FillModifier')) fail('fill modifiers are not enabled', node)
    if (bool && !isComparison) fail('bool modifier can only be used on comparison operators', node)
    if (isComparison && !bool && kind === 'scalar') fail('comparisons between scalars must use BOOL modifier', node)
    if (isSet && (left.kind === 'scalar' || right.kind === 'scalar'))
      fail(`set operator ${JSON.stringify(operator)} not allowed in binary scalar expression`, node)
    if (clause && (left.kind === 'scalar' || right.kind === 'scalar'))
      fail('vector matching only allowed between instant vectors', node)
    const operation: Operation = {
      type: 'operation',
      kind,
      place: { from: node.from, to: node.to },
      operator,
      left,
      right,
      bool,
      matching: this.#matching(clause, isSet),
    }
    // The parser may read the sign as part of the number, but -2 ^ 2 is -(2 ^ 2).
    if (operator !== '^' || left.type !== 'number' || !/^[+-]/.test(this.#of(node.firstChild!))) return operation
    return this.#of(node).startsWith('-')
      ? { type: 'negation', kind, place: operation.place, of: { ...operation, left: { ...left, value: -left.value } } }
      : operation
  }

  #matching(clause: SyntaxNode | null, isSet: boolean): Matching {
    const [names, include] = clause?.getChildren('GroupingLabels') ?? []
    const many = clause?.getChild('GroupLeft') ? 'left' : clause?.getChild('GroupRight') ? 'right' : null
    const on = clause?.getChild('On') != null
    const written = this.#names(names ?? null)
    const matching: Matching = {
      on,
      names: written,
      compared: on ? written : [...written, NAME],
      many,
      include: this.#names(include ?? null),
    }
    if (clause && many && isSet) fail('no grouping allowed for set operations', clause)
    const both = matching.on ? matching.include.find((name) => matching.names.includes(name)) : undefined
    if (clause && both !== undefined)
      fail(`label ${JSON.stringify(both)} must not occur in ON and GROUP clause at once`, clause)
    return matching
  }

  #expect({ kind, place }: Expression, wanted: Kind, where: string): void {
    if (kind !== wanted)
      throw new PromqlError(`expected type ${KIND_NAMES[wanted]} in ${where}, got ${KIND_NAMES[kind]}`, place)
  }
}

const COMPARISONS = new Set<string>(['==', '!=', '>', '<', '>=', '<='])
const SETS = new Set<string>(['and', 'or', 'unless'])
const OPERATORS = new Set<string>(['+', '-', '*', '/', '%', '^', 'atan2', ...COMPARISONS, ...SETS])

function fail(message: string, { from, to }: SourceRange): never {
  throw new PromqlError(message, { from, to })
}
