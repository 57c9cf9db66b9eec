import type { CollectorSignal, Comparison, Condition, Literal, Operand } from '../../contract/otel-collector.ts'
import { patternProblem } from '../../protocols/re2/regexp.ts'

/** A condition that a lab cannot read; the message says why. */
export class ConditionError extends Error {}

const TOKEN =
  /\s*(?:(?<text>"(?:\\.|[^"\\])*")|(?<number>-?\d+(?:\.\d+)?)|(?<word>[A-Za-z_][\w.]*)|(?<sign>==|!=|<=|>=|[<>()[\],]))/y

/** What a condition may name, by what it is asked about; a map takes a key behind it. */
const COMMON = [
  'attributes',
  'resource.attributes',
  'instrumentation_scope.name',
  'instrumentation_scope.version',
  'scope.name',
  'scope.version',
]
const PATHS: Readonly<Record<CollectorSignal, readonly string[]>> = {
  traces: [
    ...COMMON,
    'name',
    'kind',
    'kind.string',
    'status.code',
    'status.message',
    'trace_id.string',
    'span_id.string',
    'parent_span_id.string',
  ],
  metrics: [...COMMON, 'name', 'description', 'unit'],
  logs: [...COMMON, 'body', 'severity_text', 'severity_number', 'trace_id.string', 'span_id.string'],
}
const CONTEXTS: Readonly<Record<CollectorSignal, string>> = { traces: 'span', metrics: 'metric', logs: 'log' }

/** Names that stand for numbers. */
const NUMBERS: Readonly<Record<string, number>> = Object.fromEntries([
  ...['UNSPECIFIED', 'INTERNAL', 'SERVER', 'CLIENT', 'PRODUCER', 'CONSUMER'].map((name, i) => [`SPAN_KIND_${name}`, i]),
  ...['UNSET', 'OK', 'ERROR'].map((name, i) => [`STATUS_CODE_${name}`, i]),
  ...['TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL'].flatMap((level, i) =>
    ['', '2', '3', '4'].map((more, j) => [`SEVERITY_NUMBER_${level}${more}`, 1 + 4 * i + j]),
  ),
])

/**
 * Reads a condition such as attributes["http.route"] == "/health" and not IsMatch(name, "^GET"). Throws ConditionError.
 */
export function readCondition(text: string, signal: CollectorSignal): Condition {
  const tokens: { kind: string; text: string }[] = []
  for (TOKEN.lastIndex = 0; text.slice(TOKEN.lastIndex).trim() !== '';) {
    const at = TOKEN.lastIndex
    const groups = TOKEN.exec(text)?.groups
    if (!groups) throw new ConditionError(`what does \`${text.slice(at).trim().slice(0, 30)}\` mean?`)
    const [kind, found] = Object.entries(groups).find(([, value]) => value !== undefined)!
    tokens.push({ kind, text: found! })
  }
  const parser = new Parser(tokens, signal)
  const condition = parser.any()
  parser.end()
  return condition
}

class Parser {
  #at = 0
  readonly #tokens: readonly { kind: string; text: string }[]
  readonly #signal: CollectorSignal

  constructor(tokens: readonly { kind: string; text: string }[], signal: CollectorSignal) {
    this.#tokens = tokens
    this.#signal = signal
  }

  any(): Condition {
    const parts = [this.#all()]
    while (this.#took('or')) parts.push(this.#all())
    return parts.length === 1 ? parts[0]! : { any: parts }
  }

  end(): void {
    const rest = this.#tokens[this.#at]
    if (rest) throw new ConditionError(`\`${rest.text}\` is one word too many`)
  }

  #all(): Condition {
    const parts = [this.#one()]
    while (this.#took('and')) parts.push(this.#one())
    return parts.length === 1 ? parts[0]! : { all: parts }
  }

  #one(): Condition {
    if (this.#took('not')) return { not: this.#one() }
    if (this.#took('(')) {
      const inner = this.any()
      this.#expect(')')
      return inner
    }
    if (this.#took('IsMatch')) return this.#match()
    const left = this.#operand()
    const sign = this.#tokens[this.#at]
    if (sign?.kind !== 'sign' || !/^(==|!=|[<>]=?)$/.test(sign.text))
      return { left, op: '==', right: { literal: true } }
    this.#at++
    return { left, op: sign.text as Comparison, right: this.#operand() }
  }

  #match(): Condition {
    this.#expect('(')
    const match = this.#operand()
    this.#expect(',')
    const pattern = this.#operand()
    this.#expect(')')
    if (!('literal' in pattern) || typeof pattern.literal !== 'string')
      throw new ConditionError('IsMatch needs a pattern in quotation marks')
    const problem = patternProblem(pattern.literal)
    if (problem !== null) throw new ConditionError(problem)
    return { match, pattern: pattern.literal }
  }

  #operand(): Operand {
    const token = this.#tokens[this.#at++]
    if (!token) throw new ConditionError('it ends too early')
    if (token.kind === 'text') return { literal: unquoted(token.text) }
    if (token.kind === 'number') return { literal: Number(token.text) }
    const named: Record<string, Literal> = { true: true, false: false, nil: null, ...NUMBERS }
    if (Object.hasOwn(named, token.text)) return { literal: named[token.text]! }
    return this.#path(token.text)
  }

  #path(written: string): Operand {
    const known = PATHS[this.#signal]
    const path = known.includes(written) ? written : written.replace(`${CONTEXTS[this.#signal]}.`, '')
    if (!known.includes(path))
      throw new ConditionError(`a lab knows no \`${written}\` here, only ${known.join(', ')} and IsMatch`)
    if (!this.#took('[')) return { path }
    const key = this.#operand()
    this.#expect(']')
    if (!path.endsWith('attributes') || !('literal' in key)) throw new ConditionError(`\`${path}\` has no keys`)
    return { path, key: String(key.literal) }
  }

  #took(text: string): boolean {
    const is = this.#tokens[this.#at]?.text === text
    if (is) this.#at++
    return is
  }

  #expect(text: string): void {
    if (!this.#took(text))
      throw new ConditionError(
        `\`${text}\` is missing${this.#tokens[this.#at] ? ` before \`${this.#tokens[this.#at]!.text}\`` : ' at the end'}`,
      )
  }
}

function unquoted(text: string): string {
  try {
    return JSON.parse(text) as string
  } catch {
    throw new ConditionError(`a backslash in ${text} needs a second one before it`)
  }
}
