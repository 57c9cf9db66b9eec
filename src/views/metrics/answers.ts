import { MS, type Ns } from '../../lib/time.ts'
import { findClosestName } from '../../lib/closest-name.ts'
import { QueryLimitError } from '../../protocols/promql/budget.ts'
import { PromqlError, formatRemark, type Remark } from '../../protocols/promql/errors.ts'
import { evaluateAt, evaluateRange } from '../../protocols/promql/evaluate.ts'
import type { Value } from '../../protocols/promql/functions/function.ts'
import { NAME, type Labels } from '../../protocols/promql/labels.ts'
import type { Sample, Series, SeriesSource } from '../../protocols/promql/series.ts'
import { completePromql } from './complete-promql.ts'
import { suggestQueryFix } from './explain-error.ts'
import { RecordedSeries } from './recorded-series.ts'
import type {
  Answer,
  AnswerTo,
  Failure,
  InstantAnswer,
  LabelSet,
  MetricsUpdate,
  Question,
  Questions,
  RangeAnswer,
} from './questions.ts'
import type { SeenRequest } from './seen-requests.ts'
import { TrafficSeries } from './traffic-series.ts'

const TOO_SHORT = 'This time range is too short to contain a value. Let the lab run, or zoom out on the time bar.'

/** Answers questions about the metrics of one run. It lives in a worker: an expression may take long. */
export class Metrics {
  #epoch = 0
  readonly #recorded = new Map<string, RecordedSeries>()
  readonly #requests: SeenRequest[] = []
  #traffic: { count: number; end: Ns; series: TrafficSeries } | null = null

  take({ epoch, samples, requests }: MetricsUpdate): void {
    this.#epoch = epoch
    for (const { process, text } of samples) {
      const known = this.#recorded.get(process) ?? new RecordedSeries()
      this.#recorded.set(process, known)
      known.read(text)
    }
    for (const request of requests) this.#requests.push(request)
  }

  answer<Q extends Question | Questions>(question: Q): Answer<Q> {
    if (question.kind === 'all') return question.questions.map((one) => this.answer(one)) as Answer<Q>
    try {
      return this.#answer(question) as Answer<Q>
    } catch (error) {
      if (!(error instanceof PromqlError)) throw error
      const text = 'expression' in question ? question.expression : 'selector' in question ? question.selector : ''
      return {
        error: error.message,
        place: error.place,
        help: error instanceof QueryLimitError ? error.help : suggestQueryFix(error.message, text),
      } satisfies Failure as Answer<Q>
    }
  }

  #answer(question: Question): AnswerTo<Question['kind']> {
    switch (question.kind) {
      case 'range':
        return this.#range(question)
      case 'instant':
        return this.#instant(question)
      case 'complete':
        return completePromql(question.text, question.cursor, this.#sourceAt(question.source, question.at).select([]))
      case 'values': {
        const source = this.#sourceAt(question.source, question.at)
        const found = question.selector === '' ? source.select([]) : selected(question.selector, source)
        return [...new Set(found.map(({ labels }) => labels.get(question.label)))]
          .filter((value) => value !== '')
          .sort()
      }
    }
  }

  #range({
    source,
    expression,
    from,
    to,
    step,
    experimental = false,
  }: Extract<Question, { kind: 'range' }>): RangeAnswer {
    const series = this.#sourceAt(source, to)
    const times: Ns[] = []
    for (let t = Math.ceil(from / step) * step; t <= to; t += step) times.push(t)
    if (times.length === 0) return { times, series: [], remarks: [], hint: TOO_SHORT }
    const [start, end] = [times[0]!, times.at(-1)!]
    const { value, remarks } = evaluateRange(
      expression,
      { start: this.#wall(start), end: this.#wall(end), step: step / MS },
      series,
      { experimental },
    )
    const found = value.map(({ labels, points }) => {
      const values: (number | null)[] = times.map(() => null)
      for (const point of points) values[Math.round((this.#virtual(point.time) - start) / step)] = point.value
      return { labels: Object.fromEntries(labels.entries), values }
    })
    return {
      times,
      series: found,
      remarks: textsOf(remarks, expression),
      hint: found.length === 0 ? hintFor(expression, series) : '',
    }
  }

  #instant({ source, expression, at, experimental = false }: Extract<Question, { kind: 'instant' }>): InstantAnswer {
    const series = this.#sourceAt(source, at)
    const { value, remarks } = evaluateAt(expression, this.#wall(at), series, { experimental })
    const result = this.#rows(value)
    return {
      ...result,
      remarks: textsOf(remarks, expression),
      hint: result.rows.length === 0 ? hintFor(expression, series) : '',
    }
  }

  #rows(value: Value): Pick<InstantAnswer, 'kind' | 'rows'> {
    if (typeof value === 'number') return { kind: 'scalar', rows: [{ labels: {}, value }] }
    if (typeof value === 'string') return { kind: 'string', rows: [{ labels: {}, value }] }
    const setOf = (labels: Labels): LabelSet => Object.fromEntries(labels.entries)
    if (!('series' in value))
      return {
        kind: 'vector',
        rows: (value as readonly Sample[]).map((sample) => ({ labels: setOf(sample.labels), value: sample.value })),
      }
    return {
      kind: 'matrix',
      rows: value.series
        .filter(({ points }) => points.length > 0)
        .map(({ labels, points }) => ({
          labels: setOf(labels),
          value: points.at(-1)!.value,
          times: points.map(({ time }) => this.#virtual(time)),
          values: points.map((point) => point.value),
        })),
    }
  }

  #sourceAt(name: string, end: Ns): SeriesSource {
    if (name !== '') return this.#recorded.get(name) ?? new RecordedSeries()
    if (this.#traffic?.count !== this.#requests.length || this.#traffic.end < end) {
      this.#traffic = { count: this.#requests.length, end, series: new TrafficSeries(this.#requests, this.#epoch, end) }
    }
    return this.#traffic.series
  }

  #wall(t: Ns): number {
    return this.#epoch + t / MS
  }
  #virtual(wall: number): Ns {
    return Math.round((wall - this.#epoch) * MS)
  }
}

const textsOf = (remarks: readonly Remark[], expression: string): string[] =>
  remarks.map((remark) => formatRemark(remark, expression))

function selected(selector: string, source: SeriesSource): readonly Series[] {
  const found: Series[] = []
  // The parser reads it, and asks for the series that it selects.
  evaluateAt(selector, 0, {
    select(matchers) {
      found.push(...source.select(matchers))
      return []
    },
  })
  return found
}

/** Why there may be nothing: a metric that does not exist. */
function hintFor(expression: string, source: SeriesSource): string {
  const names = [...new Set(source.select([]).map(({ labels }) => labels.get(NAME)))]
  if (names.length === 0) return 'No values have been collected yet. Let the lab run, and send some requests.'
  const asked: string[] = []
  evaluateAt(expression, 0, {
    select(matchers) {
      asked.push(
        ...matchers.filter(({ name, operator }) => name === NAME && operator === '=').map(({ value }) => value),
      )
      return []
    },
  })
  const missing = asked.find((name) => !names.includes(name))
  if (missing === undefined)
    return 'No series has these labels, or none had a value in this time range. A rate needs two scrapes within its range.'
  const near = findClosestName(missing, names)
  return `There is no metric ${missing}.${near === null ? '' : ` Did you mean ${near}?`}`
}
