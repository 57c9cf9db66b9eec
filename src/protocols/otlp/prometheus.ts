import { formatDecimal } from '../promql/literals.ts'
import { groupBy } from '../../lib/group-by.ts'
import {
  findAttribute,
  formatAnyValue,
  type HistogramPoint,
  type Item,
  type KeyValue,
  type Metric,
  type NumberPoint,
  type Point,
  type Resource,
  type SummaryPoint,
} from './telemetry.ts'

/** How metrics of OpenTelemetry become series of Prometheus. */
export interface Translation {
  /** Before each name, with _ between them. */
  namespace: string
  /** Units and _total in the names. */
  withSuffixes: boolean
  /** Whether a resource's attribute becomes a label of its series. */
  isPromoted(key: string): boolean
  /** Whether what has made a metric is in labels: otel_scope_name and its like. */
  withScope: boolean
  /** Whether target_info also has what `job` and `instance` are made of. */
  repeatsIdentity: boolean
}

/** A value of a series. `time`: in ms since 1970. `family`: the name that its help and type are for. */
export interface Series {
  labels: Record<string, string>
  value: number
  time: number
  family: string
  type: 'counter' | 'gauge' | 'histogram' | 'summary'
  help: string
}

/**
 * Source: https://opentelemetry.io/docs/specs/otel/compatibility/prometheus_and_openmetrics/, and Prometheus' own
 * translator (github.com/prometheus/otlptranslator).
 */
export function toPrometheusSeries(items: readonly Item<'metrics'>[], translation: Translation): Series[] {
  const series = items.flatMap((item) => seriesOfMetric(item, translation))
  for (const [resource, own] of groupBy(items, (item) => item.resource)) {
    const times = own.flatMap(
      ({ record }) => dataOf(record)?.points.map(({ timeUnixNano }) => milli(timeUnixNano)) ?? [],
    )
    const info = infoOf(resource, Math.max(...times), translation)
    if (times.length > 0 && info) series.push(info)
  }
  return series
}

type Data =
  | { kind: 'gauge' | 'sum'; points: readonly NumberPoint[] }
  | { kind: 'histogram'; points: readonly HistogramPoint[] }
  | { kind: 'summary'; points: readonly SummaryPoint[] }
const CUMULATIVE = 2

/**
 * Its data points; null for what Prometheus cannot count on from: exponential histograms, and what each export begins
 * anew.
 */
function dataOf({ gauge, sum, histogram, summary }: Metric): Data | null {
  if (gauge) return { kind: 'gauge', points: gauge.dataPoints }
  if (sum?.aggregationTemporality === CUMULATIVE) return { kind: 'sum', points: sum.dataPoints }
  if (histogram?.aggregationTemporality === CUMULATIVE) return { kind: 'histogram', points: histogram.dataPoints }
  return summary ? { kind: 'summary', points: summary.dataPoints } : null
}

function seriesOfMetric({ resource, scope, record }: Item<'metrics'>, translation: Translation): Series[] {
  const data = dataOf(record)
  if (!data) return []
  const type = data.kind === 'sum' ? (record.sum!.isMonotonic ? 'counter' : 'gauge') : data.kind
  const family = metricName(record, type, data.kind === 'gauge', translation)
  const common = {
    ...labelsOf(resource.attributes.filter(({ key }) => translation.isPromoted(key))),
    ...identity(resource),
    ...(translation.withScope
      ? { otel_scope_name: scope.name, otel_scope_version: scope.version, otel_scope_schema_url: scope.schemaUrl }
      : {}),
  }
  return data.points.flatMap((point): Series[] => {
    const labels = { ...labelsOf(point.attributes), ...common }
    return valuesOf(data.kind, point).map(([suffix, more, value]) => ({
      labels: { __name__: family + suffix, ...labels, ...more },
      value,
      time: milli(point.timeUnixNano),
      family,
      type,
      help: record.description,
    }))
  })
}

type Value = [suffix: string, labels: Record<string, string>, value: number]

function valuesOf(kind: Data['kind'], point: Point): Value[] {
  if (kind === 'gauge' || kind === 'sum') {
    const { asDouble, asInt } = point as NumberPoint
    return [['', {}, asDouble ?? Number(asInt ?? 0n)]]
  }
  const { count, sum } = point as HistogramPoint | SummaryPoint
  const totals: Value[] = [...(sum === undefined ? [] : [['_sum', {}, sum] as Value]), ['_count', {}, Number(count)]]
  if (kind === 'summary')
    return [
      ...(point as SummaryPoint).quantileValues.map(({ quantile, value }): Value => [
        '',
        { quantile: formatDecimal(quantile) },
        value,
      ]),
      ...totals,
    ]
  const { bucketCounts, explicitBounds } = point as HistogramPoint
  let below = 0
  const buckets = explicitBounds.map((bound, i): Value => [
    '_bucket',
    { le: formatDecimal(bound) },
    (below += Number(bucketCounts[i] ?? 0n)),
  ])
  return [...buckets, ['_bucket', { le: '+Inf' }, Number(count)], ...totals]
}

const milli = (nano: bigint): number => Number(nano / 1_000_000n)

/** `job` and `instance`, by which Prometheus tells its targets apart. */
function identity({ attributes }: Resource): Record<string, string> {
  const text = (key: string): string => {
    const value = findAttribute(attributes, key)
    return value ? formatAnyValue(value) : ''
  }
  const [name, namespace, instance] = [text('service.name'), text('service.namespace'), text('service.instance.id')]
  return {
    ...(name === '' ? {} : { job: namespace === '' ? name : `${namespace}/${name}` }),
    ...(instance === '' ? {} : { instance }),
  }
}

const IDENTIFYING = ['service.name', 'service.namespace', 'service.instance.id']

/** target_info: what else is known of a resource. */
function infoOf(resource: Resource, time: number, { namespace, repeatsIdentity }: Translation): Series | null {
  const more = resource.attributes.filter(({ key }) => !IDENTIFYING.includes(key))
  const family = namespace === '' ? 'target_info' : `${namespace}_target_info`
  const known = identity(resource)
  return more.length === 0 || Object.keys(known).length === 0
    ? null
    : {
        labels: { __name__: family, ...labelsOf(repeatsIdentity ? resource.attributes : more), ...known },
        value: 1,
        time,
        family,
        type: 'gauge',
        help: 'Target metadata',
      }
}

/** Attributes as labels; those that get the same name share one. */
function labelsOf(attributes: readonly KeyValue[]): Record<string, string> {
  const labels: Record<string, string> = {}
  for (const { key, value } of attributes.toSorted((a, b) => (a.key < b.key ? -1 : 1))) {
    const name = labelName(key)
    labels[name] = Object.hasOwn(labels, name) ? `${labels[name]};${formatAnyValue(value)}` : formatAnyValue(value)
  }
  return labels
}

const labelName = (key: string): string => key.replace(/[^a-zA-Z0-9]+/g, '_').replace(/^(?=\d)/, 'key_')

const UNITS: Readonly<Record<string, string>> = {
  d: 'days',
  h: 'hours',
  min: 'minutes',
  s: 'seconds',
  ms: 'milliseconds',
  us: 'microseconds',
  ns: 'nanoseconds',
  By: 'bytes',
  KiBy: 'kibibytes',
  MiBy: 'mebibytes',
  GiBy: 'gibibytes',
  TiBy: 'tibibytes',
  KBy: 'kilobytes',
  MBy: 'megabytes',
  GBy: 'gigabytes',
  TBy: 'terabytes',
  m: 'meters',
  V: 'volts',
  A: 'amperes',
  J: 'joules',
  W: 'watts',
  g: 'grams',
  Cel: 'celsius',
  Hz: 'hertz',
  1: '',
  '%': 'percent',
}
const PER: Readonly<Record<string, string>> = {
  s: 'second',
  m: 'minute',
  h: 'hour',
  d: 'day',
  w: 'week',
  mo: 'month',
  y: 'year',
}

function metricName(
  { name, unit }: Metric,
  type: Series['type'],
  isGauge: boolean,
  { namespace, withSuffixes }: Translation,
): string {
  const words = name.split(/[^a-zA-Z0-9:]+/).filter((word) => word !== '')
  if (withSuffixes) {
    const [main = '', per = ''] = unit
      .split('/', 2)
      .map((part) => part.trim())
      .map((part) => (/[{}]/.test(part) ? '' : part))
    const suffixes = [
      Object.hasOwn(UNITS, main) ? UNITS[main]! : main,
      per === '' ? '' : `per_${Object.hasOwn(PER, per) ? PER[per] : per}`,
    ]
    for (const suffix of suffixes.map((text) => text.replace(/[^a-zA-Z0-9:]+/g, '_').replace(/^_|_$/g, '')))
      if (suffix !== '' && !words.includes(suffix)) words.push(suffix)
    const last = type === 'counter' ? 'total' : unit === '1' && isGauge ? 'ratio' : ''
    if (last !== '') words.splice(0, words.length, ...words.filter((word) => word !== last), last)
  }
  return [...(namespace === '' ? [] : [namespace]), ...words].join('_').replace(/^(?=\d)/, '_')
}

/** The text that Prometheus scrapes. Source: https://prometheus.io/docs/instrumenting/exposition_formats/ */
export function formatExposition(series: readonly Series[], withTimes: boolean): string {
  const families = [...groupBy(series, ({ family }) => family)].sort(([a], [b]) => (a < b ? -1 : 1))
  const quoted = (text: string): string =>
    `"${text.replace(/[\\"\n]/g, (sign) => (sign === '\n' ? '\\n' : `\\${sign}`))}"`
  return families
    .map(([family, own]) => {
      const lines = own.map(({ labels: { __name__, ...labels }, value, time }) => {
        const named = Object.entries(labels)
          .filter(([, text]) => text !== '')
          .map(([name, text]) => `${name}=${quoted(text)}`)
        return `${__name__}${named.length === 0 ? '' : `{${named.join(',')}}`} ${formatDecimal(value)}${withTimes ? ` ${time}` : ''}\n`
      })
      return `# HELP ${family} ${own[0]!.help.replace(/\\/g, '\\\\').replace(/\n/g, '\\n')}\n# TYPE ${family} ${own[0]!.type}\n${lines.join('')}`
    })
    .join('')
}
