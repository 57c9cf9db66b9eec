import { aggregate } from './aggregations.ts'
import { Budget } from './budget.ts'
import { PromqlError, type SourceRange, type Remark } from './errors.ts'
import type { Expression, Selector, Subquery } from './expression.ts'
import type { Query, Value } from './functions/function.ts'
import { FUNCTIONS } from './functions/registry.ts'
import { Labels } from './labels.ts'
import { applyOperation } from './operations.ts'
import { parse, type ParseOptions } from './parse.ts'
import {
  countUntil,
  pointsWithin,
  type Matrix,
  type Point,
  type Sample,
  type Series,
  type SeriesSource,
} from './series.ts'

/**
 * `lookback`: how long a recorded value remains valid. `subqueryStep`: the step of subqueries that name none. In ms.
 */
export interface Options extends ParseOptions {
  lookback?: number
  subqueryStep?: number
  /** The most samples to hold at once, if fewer than the lab allows. */
  maxSamples?: number
}

export interface Result<T> {
  value: T
  remarks: Remark[]
}

/** Evaluates an expression at a time in ms. Throws a PromqlError. */
export function evaluateAt(text: string, time: number, source: SeriesSource, options: Options = {}): Result<Value> {
  const evaluation = new Evaluation(text, source, { start: time, end: time, step: 0, ...limitsOf(options) }, options)
  const value = evaluation.at(parse(text, options), time)
  return { value, remarks: evaluation.remarks }
}

/** Evaluates an expression at each step from `start` to `end`. Returns series in the order of their labels. */
export function evaluateRange(
  text: string,
  range: { start: number; end: number; step: number },
  source: SeriesSource,
  options: Options = {},
): Result<Series[]> {
  const expression = parse(text, options)
  if (expression.kind !== 'vector' && expression.kind !== 'scalar')
    throw new PromqlError(
      `invalid expression type ${expression.kind === 'matrix' ? '"range vector"' : '"string"'} for range query, must be Scalar or instant Vector`,
      expression.place,
    )
  const evaluation = new Evaluation(text, source, { ...range, ...limitsOf(options) }, options)
  const series = evaluation.steps(expression, range.start, range.end, range.step)
  return { value: series.sort((a, b) => (a.labels.key < b.labels.key ? -1 : 1)), remarks: evaluation.remarks }
}

const limitsOf = ({ lookback = 300_000, subqueryStep = 60_000 }: Options) => ({ lookback, subqueryStep })

const MAX_REMARKS = 100
/** Making a set of labels takes about as long as one sample does for every few of its characters. */
const CHARACTERS_PER_SAMPLE = 4

class Evaluation {
  readonly remarks: Remark[] = []
  readonly #text: string
  readonly #source: SeriesSource
  readonly #query: Query
  readonly #budget: Budget
  /** The series of each selector, which are the same at each step. */
  readonly #found = new Map<Selector, readonly Series[]>()

  constructor(text: string, source: SeriesSource, query: Query, { maxSamples }: Options) {
    this.#text = text
    this.#source = source
    this.#query = query
    this.#budget = new Budget(maxSamples)
  }

  steps(expression: Expression, start: number, end: number, step: number): Series[] {
    const series = new Map<string, { labels: Labels; points: Point[] }>()
    const count = step === 0 ? Number(start <= end) : Math.floor((end - start) / step) + 1
    this.#budget.expect(count * this.#leastWork(expression))
    for (let i = 0; i < count; i++) {
      const time = start + i * step
      const value = this.at(expression, time)
      const samples = typeof value === 'number' ? [{ labels: Labels.NONE, value }] : (value as Sample[])
      this.#budget.hold(samples.length)
      for (const { labels, value: one } of samples) {
        const known = series.get(labels.key)
        if (known) known.points.push({ time, value: one })
        else series.set(labels.key, { labels, points: [{ time, value: one }] })
      }
    }
    return [...series.values()]
  }

  at(expression: Expression, time: number): Value {
    const { held } = this.#budget
    const value = this.#value(expression, time)
    // A matrix stays in memory until the function that takes it has returned.
    if (expression.kind !== 'matrix') this.#budget.held = held
    this.#budget.spend(workOn(expression, value))
    return value
  }

  /** The work that one evaluation takes, whatever values the series have. */
  #leastWork(expression: Expression): number {
    switch (expression.type) {
      case 'number':
      case 'text':
        return 1
      case 'selector':
        return 1 + this.#series(expression).length
      case 'range':
        return this.#leastWork(expression.selector)
      case 'subquery':
        return (
          Math.floor(expression.range / (expression.step || this.#query.subqueryStep)) * this.#leastWork(expression.of)
        )
      case 'operation':
        return 1 + this.#leastWork(expression.left) + this.#leastWork(expression.right)
      case 'call':
        return expression.of.reduce((sum, one) => sum + this.#leastWork(one), 1)
      case 'negation':
      case 'aggregation':
        return 1 + this.#leastWork(expression.of)
    }
  }

  #value(expression: Expression, time: number): Value {
    switch (expression.type) {
      case 'number':
      case 'text':
        return expression.value
      case 'selector':
        return this.#latest(expression, this.#moment(expression, time))
      case 'range':
        return this.#stretch(
          this.#series(expression.selector),
          this.#moment(expression.selector, time),
          expression.range,
        )
      case 'subquery':
        return this.#subquery(expression, this.#moment(expression, time))
      case 'negation': {
        const of = this.at(expression.of, time)
        return typeof of === 'number'
          ? -of
          : distinct(
              (of as Sample[]).map(({ labels, value }) => ({ labels: labels.unnamed, value: -value })),
              expression.place,
            )
      }
      case 'operation': {
        const result = applyOperation(expression, this.at(expression.left, time), this.at(expression.right, time))
        return typeof result === 'number' ? result : distinct(result, expression.place)
      }
      case 'aggregation': {
        const { parameter, of } = expression
        const source = parameter ? this.#text.slice(parameter.place.from, parameter.place.to) : ''
        return aggregate(
          expression,
          parameter && this.at(parameter, time),
          this.at(of, time) as Sample[],
          this.#remark,
          source,
        )
      }
      case 'call': {
        const result = FUNCTIONS.get(expression.name)!.run(
          expression.of.map((one) => this.at(one, time)),
          { time, query: this.#query, call: expression, remark: this.#remark },
        )
        return expression.kind === 'vector' ? distinct(result as Sample[], expression.place) : result
      }
    }
  }

  readonly #remark = (level: Remark['level'], text: string, place: SourceRange): void => {
    if (
      this.remarks.length < MAX_REMARKS &&
      !this.remarks.some((before) => before.text === text && before.place === place)
    )
      this.remarks.push({ level, text, place })
  }

  #moment({ at, offset }: Pick<Selector, 'at' | 'offset'>, time: number): number {
    return (at === null ? time : at === 'start' ? this.#query.start : at === 'end' ? this.#query.end : at) - offset
  }

  #series(selector: Selector): readonly Series[] {
    const found = this.#found.get(selector) ?? this.#source.select(selector.matchers)
    this.#found.set(selector, found)
    return found
  }

  #latest(selector: Selector, moment: number): Sample[] {
    const series = this.#series(selector)
    this.#budget.spend(series.length)
    const samples: Sample[] = []
    for (const { labels, points } of series) {
      const point = points[countUntil(points, moment) - 1]
      if (point !== undefined && !point.stale && point.time > moment - this.#query.lookback)
        samples.push({ labels, value: point.value, time: point.time })
    }
    return samples
  }

  #stretch(series: readonly Series[], to: number, range: number): Matrix {
    const from = to - range
    const within = series.map((one) => {
      const points = pointsWithin(one, from, to)
      this.#budget.hold(points.length)
      this.#budget.spend(1 + points.length)
      return { labels: one.labels, points }
    })
    return { from, to, series: within }
  }

  /**
   * Evaluates a subquery at multiples of its step, whatever the time of the evaluation, so that the same points are
   * used again.
   */
  #subquery({ of, range, step }: Subquery, to: number): Matrix {
    const every = step ?? this.#query.subqueryStep
    const first = (Math.floor((to - range) / every) + 1) * every
    return { from: to - range, to, series: this.steps(of, first, to, every) }
  }
}

/** The samples of a result that is not a matrix. Results with new labels count by the size of those. */
function workOn(expression: Expression, value: Value): number {
  if (!Array.isArray(value) || expression.type === 'selector') return 1
  const makesLabels =
    expression.type === 'operation'
      ? expression.matching.include.length > 0
      : 'name' in expression && /^(label_|count_values)/.test(expression.name)
  if (!makesLabels) return 1 + value.length
  return (value as Sample[]).reduce((sum, { labels }) => sum + labels.key.length / CHARACTERS_PER_SAMPLE, 1)
}

function distinct(vector: readonly Sample[], place: SourceRange): readonly Sample[] {
  if (new Set(vector.map(({ labels }) => labels.key)).size < vector.length)
    throw new PromqlError('vector cannot contain metrics with the same labelset', place)
  return vector
}
