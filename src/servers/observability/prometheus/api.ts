import { QueryLimitError } from '../../../protocols/promql/budget.ts'
import { PromqlError, formatRemark } from '../../../protocols/promql/errors.ts'
import { evaluateAt, evaluateRange, type Result } from '../../../protocols/promql/evaluate.ts'
import type { Value } from '../../../protocols/promql/functions/function.ts'
import type { Labels } from '../../../protocols/promql/labels.ts'
import { formatDecimal, parsePromDuration } from '../../../protocols/promql/literals.ts'
import type { Matcher } from '../../../protocols/promql/matchers.ts'
import { parse } from '../../../protocols/promql/parse.ts'
import type { Sample, Series } from '../../../protocols/promql/series.ts'
import { Store } from '../../../protocols/promql/store.ts'
import { isoSecond } from '../../../lib/calendar.ts'
import { explainOnce } from '../../explain-once.ts'
import type { ServerIo } from '../../server.ts'
import { listApiAlerts, listRuleGroups } from './api-rules.ts'
import { alertmanagerUrl } from './notify.ts'
import { buildScrapeUrl } from './scrape.ts'
import type { State } from './state.ts'

export interface Reply {
  status: number
  type: string
  body: string
}

/** An invalid request: Prometheus's name for the error, and the HTTP status. */
class Refused extends Error {
  readonly status: number
  readonly kind: string
  constructor(kind: 'bad_data' | 'execution' | 'not_found', message: string) {
    super(message)
    this.kind = kind
    this.status = { bad_data: 400, execution: 422, not_found: 404 }[kind]
  }
}

const MAX_STEPS = 11_000
const PLAIN = 'text/plain; charset=utf-8'

/** Answers a request. Source: https://prometheus.io/docs/prometheus/latest/querying/api/ */
export function replyTo(io: ServerIo, state: State, path: string, params: URLSearchParams): Reply {
  if (path === '/-/healthy') return { status: 200, type: PLAIN, body: 'Prometheus Server is Healthy.\n' }
  if (path === '/-/ready') return { status: 200, type: PLAIN, body: 'Prometheus Server is Ready.\n' }
  if (path === '/metrics')
    return {
      status: 200,
      type: `${PLAIN}; version=0.0.4`,
      body: `# TYPE prometheus_tsdb_head_series gauge\nprometheus_tsdb_head_series ${state.series.size}\n`,
    }
  if (!path.startsWith('/api/v1/'))
    return { status: 404, type: PLAIN, body: "A lab's Prometheus has no pages, only the API: /api/v1/query?query=up\n" }
  try {
    const { data, ...said } = answer(state, io.wall, path.slice('/api/v1/'.length), params)
    return json(200, { status: 'success', data, ...said })
  } catch (error) {
    if (error instanceof QueryLimitError) {
      const text = (params.get('query') ?? '').slice(0, 200)
      explainOnce(io, state, 'limit', `Prometheus has refused the query ${text}. ${error.help}`)
      return json(422, { status: 'error', errorType: 'execution', error: error.message })
    }
    if (error instanceof Refused)
      return json(error.status, { status: 'error', errorType: error.kind, error: error.message })
    throw error
  }
}

const json = (status: number, content: unknown): Reply => ({
  status,
  type: 'application/json',
  body: JSON.stringify(content),
})

interface Answer {
  data: unknown
  warnings?: string[]
  infos?: string[]
}

function answer(state: State, now: number, name: string, params: URLSearchParams): Answer {
  const values = /^label\/([^/]+)\/values$/.exec(name)?.[1]
  if (values !== undefined)
    return { data: distinct(chosen(state, params).map(({ labels }) => labels.get(decodeURIComponent(values)))) }
  switch (name) {
    case 'query':
      return query(state, params, timeIn(params, 'time', now))
    case 'query_range':
      return queryRange(state, params)
    case 'series':
      return { data: chosen(state, params, true).map(({ labels }) => metricOf(labels)) }
    case 'labels':
      return { data: distinct(chosen(state, params).flatMap(({ labels }) => labels.entries.map(([label]) => label))) }
    case 'targets':
      return { data: { activeTargets: targetsIn(state), droppedTargets: [], droppedTargetCounts: {} } }
    case 'rules':
      return { data: { groups: listRuleGroups(state, params) } }
    case 'alerts':
      return { data: { alerts: listApiAlerts(state) } }
    case 'alertmanagers':
      return {
        data: {
          activeAlertmanagers: state.config.alertmanagers.map((address) => ({ url: alertmanagerUrl(address) })),
          droppedAlertmanagers: [],
        },
      }
    case 'metadata':
      return { data: {} }
    case 'status/buildinfo':
      return { data: { version: '3.0.0', revision: '', branch: '', buildUser: '', buildDate: '', goVersion: '' } }
    default:
      throw new Refused('not_found', `a lab's Prometheus has no /api/v1/${name}`)
  }
}

function query(state: State, params: URLSearchParams, time: number): Answer {
  return evaluated(
    state,
    params,
    (text) => evaluateAt(text, time, new Store(state.series), state.config),
    (value) => resultOf(value, time),
  )
}

function queryRange(state: State, params: URLSearchParams): Answer {
  const [start, end] = [timeIn(params, 'start'), timeIn(params, 'end')]
  const written = params.get('step') ?? ''
  const step = parsePromDuration(written) ?? Number(written || NaN) * 1000
  if (end < start) throw new Refused('bad_data', 'invalid parameter "end": end timestamp must not be before start time')
  if (!(step > 0))
    throw new Refused(
      'bad_data',
      `invalid parameter "step": cannot parse ${JSON.stringify(written)} to a valid duration`,
    )
  if ((end - start) / step > MAX_STEPS)
    throw new Refused(
      'bad_data',
      'exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)',
    )
  return evaluated(
    state,
    params,
    (text) => evaluateRange(text, { start, end, step }, new Store(state.series), state.config),
    (series) => ({
      resultType: 'matrix',
      result: series.map(({ labels, points }) => ({
        metric: metricOf(labels),
        values: points.map(({ time, value }) => [time / 1000, formatDecimal(value)]),
      })),
    }),
  )
}

function evaluated<T>(
  { config }: State,
  params: URLSearchParams,
  evaluate: (text: string) => Result<T>,
  show: (value: T) => unknown,
): Answer {
  const text = params.get('query') ?? ''
  complain(
    () => parse(text, config),
    ({ message, place }) => {
      const before = text.slice(0, place?.from ?? 0).split('\n')
      return new Refused(
        'bad_data',
        `invalid parameter "query": ${before.length}:${before.at(-1)!.length + 1}: parse error: ${message}`,
      )
    },
  )
  const { value, remarks } = complain(
    () => evaluate(text),
    ({ message }) => new Refused('execution', message),
  )
  const said = (level: string): string[] =>
    remarks.filter((remark) => remark.level === level).map((remark) => formatRemark(remark, text))
  const [warnings, infos] = [said('warning'), said('info')]
  return { data: show(value), ...(warnings.length > 0 ? { warnings } : {}), ...(infos.length > 0 ? { infos } : {}) }
}

/** Converts an error in an expression to the API's message. */
function complain<T>(act: () => T, refusal: (error: PromqlError) => Refused): T {
  try {
    return act()
  } catch (error) {
    throw error instanceof PromqlError && !(error instanceof QueryLimitError) ? refusal(error) : error
  }
}

function resultOf(value: Value, time: number): unknown {
  if (typeof value === 'number') return { resultType: 'scalar', result: [time / 1000, formatDecimal(value)] }
  if (typeof value === 'string') return { resultType: 'string', result: [time / 1000, value] }
  if ('series' in value) {
    const found = value.series.filter(({ points }) => points.length > 0)
    return {
      resultType: 'matrix',
      result: found.map(({ labels, points }) => ({
        metric: metricOf(labels),
        values: points.map((point) => [point.time / 1000, formatDecimal(point.value)]),
      })),
    }
  }
  return {
    resultType: 'vector',
    result: (value as readonly Sample[]).map((sample) => ({
      metric: metricOf(sample.labels),
      value: [time / 1000, formatDecimal(sample.value)],
    })),
  }
}

const metricOf = (labels: Labels): Record<string, string> => Object.fromEntries(labels.entries)
const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].filter((text) => text !== '').sort()

/** The series that one of the `match[]` parameters selects, or all. */
function chosen(state: State, params: URLSearchParams, isNeeded = false): Series[] {
  const wanted = params.getAll('match[]')
  if (wanted.length === 0 && isNeeded) throw new Refused('bad_data', 'no match[] parameter provided')
  const store = new Store(state.series)
  if (wanted.length === 0) return store.select([])
  return [...new Set(wanted.flatMap((text) => store.select(matchersOf(text))))]
}

function matchersOf(text: string): readonly Matcher[] {
  const selector = complain(
    () => parse(text),
    ({ message }) => new Refused('bad_data', `invalid parameter "match[]": ${message}`),
  )
  if (selector.type !== 'selector') throw new Refused('bad_data', `invalid parameter "match[]": ${text} is no selector`)
  return selector.matchers
}

/** Parses a time parameter, either seconds since 1970 or a date, to ms. */
function timeIn(params: URLSearchParams, name: string, fallback?: number): number {
  const text = params.get(name) ?? ''
  if (text === '' && fallback !== undefined) return fallback
  const time = /^-?[\d.]+(e[+-]?\d+)?$/i.test(text)
    ? Math.round(Number(text) * 1000)
    : /T.*(Z|[+-]\d\d:\d\d)$/i.test(text)
      ? Date.parse(text)
      : NaN
  if (Number.isNaN(time))
    throw new Refused(
      'bad_data',
      `invalid parameter ${JSON.stringify(name)}: cannot parse ${JSON.stringify(text)} to a valid timestamp`,
    )
  return time
}

function targetsIn({ targets }: State): unknown[] {
  return [...targets.values()].map(({ target, health, error, scraped, seconds }) => {
    return {
      discoveredLabels: {
        __address__: `${target.host}:${target.port}`,
        __metrics_path__: target.path,
        __scheme__: 'http',
        job: target.job,
      },
      labels: target.labels,
      scrapePool: target.job,
      scrapeUrl: buildScrapeUrl(target),
      globalUrl: buildScrapeUrl(target),
      lastError: error,
      lastScrape: scraped === null ? '0001-01-01T00:00:00Z' : isoSecond(scraped),
      lastScrapeDuration: seconds,
      health,
      scrapeInterval: `${target.interval / 1000}s`,
      scrapeTimeout: `${target.timeout / 1000}s`,
    }
  })
}
