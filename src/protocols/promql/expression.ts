import type { SourceRange } from './errors.ts'
import type { Matcher } from './matchers.ts'

/** The result of an expression: one number, a text, one value for each series, or a range of points for each series. */
export type Kind = 'scalar' | 'string' | 'vector' | 'matrix'

/** `at`: a fixed time in ms instead of the requested one (`@`). `offset`: how many ms before it. */
interface Shifted {
  offset: number
  at: number | 'start' | 'end' | null
}

interface NumberLiteral {
  type: 'number'
  kind: 'scalar'
  place: SourceRange
  value: number
}
interface TextLiteral {
  type: 'text'
  kind: 'string'
  place: SourceRange
  value: string
}
export interface Selector extends Shifted {
  type: 'selector'
  kind: 'vector'
  place: SourceRange
  matchers: readonly Matcher[]
}
/** `range` in ms. */
interface RangeSelector {
  type: 'range'
  kind: 'matrix'
  place: SourceRange
  selector: Selector
  range: number
}
/** `step` in ms; null for the default. */
export interface Subquery extends Shifted {
  type: 'subquery'
  kind: 'matrix'
  place: SourceRange
  of: Expression
  range: number
  step: number | null
}
interface Negation {
  type: 'negation'
  kind: 'scalar' | 'vector'
  place: SourceRange
  of: Expression
}
export interface Call {
  type: 'call'
  kind: Kind
  place: SourceRange
  name: string
  of: readonly Expression[]
}
/**
 * `parameter`: for topk, quantile and the like. `names`: the labels by which it groups, or with `without` those that it
 * ignores.
 */
export interface Aggregation {
  type: 'aggregation'
  kind: 'vector'
  place: SourceRange
  name: string
  parameter: Expression | null
  of: Expression
  names: readonly string[]
  without: boolean
}
export interface Operation {
  type: 'operation'
  kind: 'scalar' | 'vector'
  place: SourceRange
  operator: Operator
  left: Expression
  right: Expression
  bool: boolean
  matching: Matching
}

export type Operator =
  | '+'
  | '-'
  | '*'
  | '/'
  | '%'
  | '^'
  | 'atan2'
  | '=='
  | '!='
  | '>'
  | '<'
  | '>='
  | '<='
  | 'and'
  | 'or'
  | 'unless'

/**
 * How the series of two vectors are matched: by the labels `compared`, or else by all except these. `names`: the labels
 * as written. `many`: the side on which several series may match one of the other. `include`: labels that this side
 * gets from the other.
 */
export interface Matching {
  on: boolean
  names: readonly string[]
  compared: readonly string[]
  many: 'left' | 'right' | null
  include: readonly string[]
}

export type Expression =
  | NumberLiteral
  | TextLiteral
  | Selector
  | RangeSelector
  | Subquery
  | Negation
  | Call
  | Aggregation
  | Operation
