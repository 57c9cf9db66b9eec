/**
 * The messages of OTLP 1.8, each with its fields as `number name type`. A type is one of wire.ts, an enumeration or
 * another message; `[]`: a list, `?`: it may be missing, which is something else than 0 or ''. Source:
 * https://github.com/open-telemetry/opentelemetry-proto
 */
const MESSAGES: Readonly<Record<string, string>> = {
  traces: '1 resourceSpans ResourceSpans[]',
  ResourceSpans: '1 resource Resource, 2 scopeSpans ScopeSpans[], 3 schemaUrl text',
  ScopeSpans: '1 scope Scope, 2 spans Span[], 3 schemaUrl text',
  Span:
    '1 traceId traceId, 2 spanId spanId, 3 traceState text, 4 parentSpanId spanId, 5 name text, 6 kind SpanKind, 7 startTimeUnixNano fixed64, 8 endTimeUnixNano fixed64, ' +
    '9 attributes KeyValue[], 10 droppedAttributesCount int, 11 events Event[], 12 droppedEventsCount int, 13 links Link[], 14 droppedLinksCount int, 15 status SpanStatus, 16 flags fixed32',
  Event: '1 timeUnixNano fixed64, 2 name text, 3 attributes KeyValue[], 4 droppedAttributesCount int',
  Link: '1 traceId traceId, 2 spanId spanId, 3 traceState text, 4 attributes KeyValue[], 5 droppedAttributesCount int, 6 flags fixed32',
  SpanStatus: '2 message text, 3 code StatusCode',

  metrics: '1 resourceMetrics ResourceMetrics[]',
  ResourceMetrics: '1 resource Resource, 2 scopeMetrics ScopeMetrics[], 3 schemaUrl text',
  ScopeMetrics: '1 scope Scope, 2 metrics Metric[], 3 schemaUrl text',
  Metric:
    '1 name text, 2 description text, 3 unit text, 5 gauge Gauge?, 7 sum Sum?, 9 histogram Histogram?, 10 exponentialHistogram ExponentialHistogram?, 11 summary Summary?, 12 metadata KeyValue[]',
  Gauge: '1 dataPoints NumberPoint[]',
  Sum: '1 dataPoints NumberPoint[], 2 aggregationTemporality Temporality, 3 isMonotonic flag',
  Histogram: '1 dataPoints HistogramPoint[], 2 aggregationTemporality Temporality',
  ExponentialHistogram: '1 dataPoints ExponentialPoint[], 2 aggregationTemporality Temporality',
  Summary: '1 dataPoints SummaryPoint[]',
  NumberPoint:
    '2 startTimeUnixNano fixed64, 3 timeUnixNano fixed64, 4 asDouble double?, 5 exemplars Exemplar[], 6 asInt sfixed64?, 7 attributes KeyValue[], 8 flags int',
  HistogramPoint:
    '2 startTimeUnixNano fixed64, 3 timeUnixNano fixed64, 4 count fixed64, 5 sum double?, 6 bucketCounts fixed64[], 7 explicitBounds double[], 8 exemplars Exemplar[], ' +
    '9 attributes KeyValue[], 10 flags int, 11 min double?, 12 max double?',
  ExponentialPoint:
    '1 attributes KeyValue[], 2 startTimeUnixNano fixed64, 3 timeUnixNano fixed64, 4 count fixed64, 5 sum double?, 6 scale zigzag, 7 zeroCount fixed64, 8 positive Buckets, ' +
    '9 negative Buckets, 10 flags int, 11 exemplars Exemplar[], 12 min double?, 13 max double?, 14 zeroThreshold double',
  Buckets: '1 offset zigzag, 2 bucketCounts long[]',
  SummaryPoint:
    '2 startTimeUnixNano fixed64, 3 timeUnixNano fixed64, 4 count fixed64, 5 sum double, 6 quantileValues Quantile[], 7 attributes KeyValue[], 8 flags int',
  Quantile: '1 quantile double, 2 value double',
  Exemplar:
    '2 timeUnixNano fixed64, 3 asDouble double?, 4 spanId spanId, 5 traceId traceId, 6 asInt sfixed64?, 7 filteredAttributes KeyValue[]',

  logs: '1 resourceLogs ResourceLogs[]',
  ResourceLogs: '1 resource Resource, 2 scopeLogs ScopeLogs[], 3 schemaUrl text',
  ScopeLogs: '1 scope Scope, 2 logRecords LogRecord[], 3 schemaUrl text',
  LogRecord:
    '1 timeUnixNano fixed64, 2 severityNumber Severity, 3 severityText text, 5 body AnyValue, 6 attributes KeyValue[], 7 droppedAttributesCount int, 8 flags fixed32, ' +
    '9 traceId traceId, 10 spanId spanId, 11 observedTimeUnixNano fixed64, 12 eventName text',

  Resource: '1 attributes KeyValue[], 2 droppedAttributesCount int',
  Scope: '1 name text, 2 version text, 3 attributes KeyValue[], 4 droppedAttributesCount int',
  KeyValue: '1 key text, 2 value AnyValue',
  AnyValue:
    '1 stringValue text?, 2 boolValue flag?, 3 intValue long?, 4 doubleValue double?, 5 arrayValue Values?, 6 kvlistValue KeyValues?, 7 bytesValue bytes?',
  Values: '1 values AnyValue[]',
  KeyValues: '1 values KeyValue[]',

  tracesResponse: '1 partialSuccess RejectedSpans?',
  RejectedSpans: '1 rejectedSpans long, 2 errorMessage text',
  metricsResponse: '1 partialSuccess RejectedDataPoints?',
  RejectedDataPoints: '1 rejectedDataPoints long, 2 errorMessage text',
  logsResponse: '1 partialSuccess RejectedLogRecords?',
  RejectedLogRecords: '1 rejectedLogRecords long, 2 errorMessage text',
  /** google.rpc.Status: what is wrong with a request. */
  Status: '1 code int, 2 message text',
}

/** The names of what is sent as a number. */
export const ENUMERATIONS: Readonly<Record<string, readonly string[]>> = {
  SpanKind: ['UNSPECIFIED', 'INTERNAL', 'SERVER', 'CLIENT', 'PRODUCER', 'CONSUMER'].map((name) => `SPAN_KIND_${name}`),
  StatusCode: ['UNSET', 'OK', 'ERROR'].map((name) => `STATUS_CODE_${name}`),
  Temporality: ['UNSPECIFIED', 'DELTA', 'CUMULATIVE'].map((name) => `AGGREGATION_TEMPORALITY_${name}`),
  Severity: [
    'UNSPECIFIED',
    ...['TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL'].flatMap((level) => [
      level,
      `${level}2`,
      `${level}3`,
      `${level}4`,
    ]),
  ].map((name) => `SEVERITY_NUMBER_${name}`),
}

export interface MessageField {
  number: number
  name: string
  type: string
  isList: boolean
  isOptional: boolean
}

const read = new Map<string, readonly MessageField[]>()

/** The fields of a message; undefined if the type is none. */
export function getMessageFields(message: string): readonly MessageField[] | undefined {
  const known = read.get(message)
  if (known || !Object.hasOwn(MESSAGES, message)) return known
  const fields = MESSAGES[message]!.split(', ').map((text): MessageField => {
    const [number, name, type] = text.split(' ') as [string, string, string]
    return {
      number: Number(number),
      name,
      type: type.replace(/\W+$/, ''),
      isList: type.endsWith('[]'),
      isOptional: type.endsWith('?'),
    }
  })
  read.set(message, fields)
  return fields
}
