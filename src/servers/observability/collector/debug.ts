import { groupBy } from '../../../lib/group-by.ts'
import { ENUMERATIONS } from '../../../protocols/otlp/messages.ts'
import {
  getDataPoints,
  formatAnyValue,
  type AnyValue,
  type HistogramPoint,
  type Item,
  type KeyValue,
  type LogRecord,
  type Metric,
  type NumberPoint,
  type Signal,
  type Span,
} from '../../../protocols/otlp/telemetry.ts'
import { isoSecond } from '../../../lib/calendar.ts'

const TITLES: Readonly<Record<Signal, [total: string, resource: string, scope: string]>> = {
  traces: ['Traces', 'ResourceSpans', 'ScopeSpans'],
  metrics: ['Metrics', 'ResourceMetrics', 'ScopeMetrics'],
  logs: ['Logs', 'ResourceLog', 'ScopeLogs'],
}

/**
 * What the exporter `debug` writes: a title, and unless it is `basic` the records. Source:
 * go.opentelemetry.io/collector/exporter/debugexporter
 */
export function debugText(
  signal: Signal,
  items: readonly Item[],
  verbosity: 'basic' | 'normal' | 'detailed',
): string[] {
  const [total, resourceTitle, scopeTitle] = TITLES[signal]
  if (verbosity === 'basic') return [total]
  const isDetailed = verbosity === 'detailed'
  const lines = [...groupBy(items, ({ resource }) => resource)].flatMap(([resource, ofResource], i) => [
    ...(isDetailed
      ? [
          `${resourceTitle} #${i}`,
          `Resource SchemaURL: ${resource.schemaUrl}`,
          ...listed('Resource attributes', resource.attributes),
        ]
      : [`${resourceTitle} #${i}${inLine(resource.attributes)}`]),
    ...[...groupBy(ofResource, ({ scope }) => scope)].flatMap(([scope, ofScope], j) => [
      ...(isDetailed
        ? [
            `${scopeTitle} #${j}`,
            `ScopeSpans SchemaURL: ${scope.schemaUrl}`,
            `InstrumentationScope ${scope.name} ${scope.version}`,
          ]
        : [
            `${scopeTitle} #${i} ${scope.name}${scope.version === '' ? '' : `@${scope.version}`}${inLine(scope.attributes)}`,
          ]),
      ...ofScope.flatMap(({ record }, k) => (isDetailed ? detailsOf(record, k) : lineOf(record))),
    ]),
  ])
  return [total, lines.join('\n')]
}

const inLine = (attributes: readonly KeyValue[]): string =>
  attributes.map(({ key, value }) => ` ${key}=${formatAnyValue(value)}`).join('')
const listed = (title: string, attributes: readonly KeyValue[]): string[] =>
  attributes.length === 0 ? [] : [`${title}:`, ...attributes.map(({ key, value }) => `     -> ${key}: ${typed(value)}`)]

function typed(value: AnyValue): string {
  const [kind] = Object.keys(value)
  const names: Readonly<Record<string, string>> = {
    stringValue: 'Str',
    boolValue: 'Bool',
    intValue: 'Int',
    doubleValue: 'Double',
    bytesValue: 'Bytes',
    arrayValue: 'Slice',
    kvlistValue: 'Map',
  }
  return `${names[kind ?? ''] ?? 'Empty'}(${formatAnyValue(value)})`
}

function lineOf(record: Span | Metric | LogRecord): string[] {
  if ('unit' in record)
    return getDataPoints(record).map(
      (point) =>
        `${record.name}{${inLine(point.attributes).trim().replaceAll(' ', ',')}} ${valueOf(point as NumberPoint & HistogramPoint)}`,
    )
  if ('body' in record) return [`${formatAnyValue(record.body)}${inLine(record.attributes)}`]
  return [`${record.name} ${record.traceId} ${record.spanId}${inLine(record.attributes)}`]
}

const valueOf = ({ asInt, asDouble, count, sum }: Partial<NumberPoint & HistogramPoint>): string =>
  count === undefined ? String(asInt ?? asDouble ?? 0) : `count=${count}${sum === undefined ? '' : ` sum=${sum}`}`

function detailsOf(record: Span | Metric | LogRecord, place: number): string[] {
  if ('unit' in record) return metricDetails(record, place)
  if ('body' in record) return logDetails(record, place)
  const named = {
    'Trace ID': record.traceId,
    'Parent ID': record.parentSpanId,
    ID: record.spanId,
    Name: record.name,
    Kind: nameOf('SpanKind', record.kind),
    'Start time': timeOf(record.startTimeUnixNano),
    'End time': timeOf(record.endTimeUnixNano),
    'Status code': nameOf('StatusCode', record.status.code),
    'Status message': record.status.message,
  }
  const events = record.events.flatMap((event, i) => [
    `SpanEvent #${i}`,
    `     -> Name: ${event.name}`,
    `     -> Timestamp: ${timeOf(event.timeUnixNano)}`,
    ...event.attributes.map(({ key, value }) => `          -> ${key}: ${typed(value)}`),
  ])
  return [
    `Span #${place}`,
    ...Object.entries(named).map(([name, value]) => `    ${name.padEnd(15)}: ${value}`),
    ...listed('Attributes', record.attributes),
    ...(events.length === 0 ? [] : ['Events:', ...events]),
  ]
}

function logDetails(
  { observedTimeUnixNano, timeUnixNano, severityText, severityNumber, body, attributes, traceId, spanId }: LogRecord,
  place: number,
): string[] {
  return [
    `LogRecord #${place}`,
    `ObservedTimestamp: ${timeOf(observedTimeUnixNano)}`,
    `Timestamp: ${timeOf(timeUnixNano)}`,
    `SeverityText: ${severityText}`,
    `SeverityNumber: ${nameOf('Severity', severityNumber)}(${severityNumber})`,
    `Body: ${typed(body)}`,
    ...listed('Attributes', attributes),
    `Trace ID: ${traceId}`,
    `Span ID: ${spanId}`,
  ]
}

function metricDetails(metric: Metric, place: number): string[] {
  const type = metric.gauge
    ? 'Gauge'
    : metric.sum
      ? 'Sum'
      : metric.histogram
        ? 'Histogram'
        : metric.summary
          ? 'Summary'
          : 'ExponentialHistogram'
  const points = getDataPoints(metric).flatMap((point, i) => [
    `${type === 'Gauge' || type === 'Sum' ? 'Number' : type}DataPoints #${i}`,
    ...listed('Data point attributes', point.attributes),
    `StartTimestamp: ${timeOf(point.startTimeUnixNano)}`,
    `Timestamp: ${timeOf(point.timeUnixNano)}`,
    `Value: ${valueOf(point as NumberPoint & HistogramPoint)}`,
  ])
  return [
    `Metric #${place}`,
    'Descriptor:',
    `     -> Name: ${metric.name}`,
    `     -> Description: ${metric.description}`,
    `     -> Unit: ${metric.unit}`,
    `     -> DataType: ${type}`,
    ...points,
  ]
}

/** SPAN_KIND_SERVER as the Collector writes it: Server. */
const nameOf = (type: string, value: number): string =>
  (ENUMERATIONS[type]![value] ?? '')
    .replace(/^(SPAN_KIND|STATUS_CODE|SEVERITY_NUMBER)_/, '')
    .toLowerCase()
    .replace(/^./, (first) => first.toUpperCase())

/** As Go writes a time. */
const timeOf = (nano: bigint): string =>
  `${isoSecond(Number(nano / 1_000_000n))
    .slice(0, 19)
    .replace(
      'T',
      ' ',
    )}${(nano % 1_000_000_000n === 0n ? '' : `.${String(nano % 1_000_000_000n).padStart(9, '0')}`).replace(/0+$/, '')} +0000 UTC`
