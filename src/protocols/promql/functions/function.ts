import type { SourceRange, Remark } from '../errors.ts'
import type { Call, Expression, Kind } from '../expression.ts'
import type { Labels } from '../labels.ts'
import type { Matrix, Point, Sample } from '../series.ts'

/** A scalar, a text, a vector, or a range of points for each series. */
export type Value = number | string | readonly Sample[] | Matrix

/**
 * All times in ms. `lookback`: how long a recorded value remains valid. `subqueryStep`: the step of subqueries that
 * name none.
 */
export interface Query {
  start: number
  end: number
  step: number
  lookback: number
  subqueryStep: number
}

/** A single call at one moment. */
export interface Invocation {
  time: number
  query: Query
  call: Call
  remark(level: Remark['level'], text: string, place: SourceRange): void
}

export interface PromqlFunction {
  takes: readonly Kind[]
  /** The least number of arguments. The others have defaults. */
  least?: number
  /** The last argument may be repeated. */
  repeats?: true
  gives: Kind
  /** Disabled by default in a real server. */
  experimental?: true
  run(values: readonly Value[], invocation: Invocation): Value
}

const scalars = (count: number): Kind[] => Array.from({ length: count }, () => 'scalar')

/**
 * A function that maps each value of a vector to another, or removes it. `numbers`: how many scalar arguments follow
 * the vector.
 */
export const defineValueFunction = (
  compute: (value: number, ...numbers: number[]) => number | null,
  numbers = 0,
  least = numbers,
): PromqlFunction => ({
  takes: ['vector', ...scalars(numbers)],
  least: least + 1,
  gives: 'vector',
  run: ([vector, ...rest]) =>
    (vector as Sample[]).flatMap(({ labels, value }) => {
      const result = compute(value, ...(rest as number[]))
      return result === null ? [] : [{ labels: labels.unnamed, value: result }]
    }),
})

/** The points of one series in a range. There is at least one. */
export interface SeriesWindow {
  labels: Labels
  points: readonly Point[]
  from: number
  to: number
  numbers: readonly number[]
  invocation: Invocation
  argument: Expression
}

/**
 * A function that calculates one value, or none, from the points of each series. `before`, `after`: how many scalar
 * arguments surround the range.
 */
export const defineRangeFunction = (
  compute: (stretch: SeriesWindow) => number | null,
  { before = 0, after = 0, keepsName = false, experimental = false } = {},
): PromqlFunction => ({
  takes: [...scalars(before), 'matrix', ...scalars(after)],
  gives: 'vector',
  ...(experimental ? { experimental } : {}),
  run(values, invocation) {
    const { series, from, to } = values[before] as Matrix
    const numbers = values.filter((_, i) => i !== before) as number[]
    return series.flatMap(({ labels, points }) => {
      const value =
        points.length === 0
          ? null
          : compute({ labels, points, from, to, numbers, invocation, argument: invocation.call.of[before]! })
      return value === null ? [] : [{ labels: keepsName ? labels : labels.unnamed, value }]
    })
  },
})
