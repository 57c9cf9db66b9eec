import {
  findAttribute,
  formatAnyValue,
  type AnyValue,
  type Item,
  type KeyValue,
  type Span,
  type SpanEvent,
} from '../../../protocols/otlp/telemetry.ts'
import { computeSpanWarnings } from './warnings.ts'

/**
 * A trace as Jaeger's query API has it. Times in microseconds. Source: https://github.com/jaegertracing/jaeger,
 * internal/uimodel
 */
export interface JaegerTrace {
  traceID: string
  spans: JaegerSpan[]
  processes: Record<string, JaegerProcess>
  warnings: null
}
interface JaegerSpan {
  traceID: string
  spanID: string
  operationName: string
  references: Reference[]
  startTime: number
  duration: number
  tags: Tag[]
  logs: { timestamp: number; fields: Tag[] }[]
  processID: string
  warnings: string[] | null
}
interface Reference {
  refType: 'CHILD_OF' | 'FOLLOWS_FROM'
  traceID: string
  spanID: string
}
interface JaegerProcess {
  serviceName: string
  tags: Tag[]
}
export interface Tag {
  key: string
  type: 'string' | 'bool' | 'int64' | 'float64' | 'binary'
  value: string | number | boolean
}

export type StoredSpan = Item<'traces'>

export const getServiceName = ({ resource }: StoredSpan): string => {
  const name = findAttribute(resource.attributes, 'service.name')
  return name ? formatAnyValue(name) : 'OTLPResourceNoServiceName'
}

/** An id without the zeros that fill the upper half of a short one. */
export const shortenTraceId = (id: string): string => id.replace(/^0{16}/, '')

export function toJaegerTrace(items: readonly StoredSpan[]): JaegerTrace {
  const processes = new Map<string, { id: string; process: JaegerProcess }>()
  const warnings = computeSpanWarnings(items.map(({ record }) => record))
  const spans = items.map((item, i): JaegerSpan => {
    const { record: span } = item
    const process = {
      serviceName: getServiceName(item),
      tags: toTags(item.resource.attributes.filter(({ key }) => key !== 'service.name')).sort(byKey),
    }
    const key = JSON.stringify(process)
    const known = processes.get(key) ?? { id: `p${processes.size + 1}`, process }
    processes.set(key, known)
    return {
      traceID: shortenTraceId(span.traceId),
      spanID: span.spanId,
      operationName: span.name,
      references: referencesOf(span),
      startTime: micro(span.startTimeUnixNano),
      duration: Number((span.endTimeUnixNano - span.startTimeUnixNano) / 1000n),
      tags: spanTags(item).sort(byKey),
      logs: span.events.map(logOf),
      processID: known.id,
      warnings: warnings[i]!,
    }
  })
  return {
    traceID: spans[0]!.traceID,
    spans,
    processes: Object.fromEntries([...processes.values()].map(({ id, process }) => [id, process])),
    warnings: null,
  }
}

const micro = (nano: bigint): number => Number(nano / 1000n)
const byKey = (a: Tag, b: Tag): number => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0)

function referencesOf({ traceId, parentSpanId, links }: Span): Reference[] {
  const linked = links.map(({ traceId: of, spanId, attributes }): Reference => {
    const type = findAttribute(attributes, 'opentracing.ref_type')?.stringValue
    return { refType: type === 'child_of' ? 'CHILD_OF' : 'FOLLOWS_FROM', traceID: shortenTraceId(of), spanID: spanId }
  })
  const isParent = ({ traceID, spanID }: Reference): boolean =>
    traceID === shortenTraceId(traceId) && spanID === parentSpanId
  if (parentSpanId === '') return linked
  return [
    linked.find(isParent) ?? { refType: 'CHILD_OF', traceID: shortenTraceId(traceId), spanID: parentSpanId },
    ...linked.filter((one) => !isParent(one)),
  ]
}

const KINDS = ['', 'internal', 'server', 'client', 'producer', 'consumer']
export const getSpanKind = ({ kind }: Span): string => KINDS[kind] ?? ''

/** Its attributes, and as attributes what else OpenTelemetry says of it. */
export function spanTags({ scope, record: span }: StoredSpan): Tag[] {
  const texts = {
    'otel.scope.name': scope.name,
    'otel.scope.version': scope.version,
    'span.kind': getSpanKind(span),
    'otel.status_code': ['', 'OK', 'ERROR'][span.status.code] ?? '',
    'otel.status_description': span.status.message,
    'w3c.tracestate': span.traceState,
  }
  return [
    ...toTags(span.attributes),
    ...Object.entries(texts)
      .filter(([, text]) => text !== '')
      .map(([key, value]): Tag => ({ key, type: 'string', value })),
    ...(span.status.code === 2 ? [{ key: 'error', type: 'bool', value: true } as const] : []),
  ]
}

function logOf({ timeUnixNano, name, attributes }: SpanEvent): { timestamp: number; fields: Tag[] } {
  const event: Tag[] =
    name === '' || findAttribute(attributes, 'event') ? [] : [{ key: 'event', type: 'string', value: name }]
  return { timestamp: micro(timeUnixNano), fields: [...event, ...toTags(attributes).sort(byKey)] }
}

export const toTags = (attributes: readonly KeyValue[]): Tag[] =>
  attributes.map(({ key, value }) => ({ key, ...typed(value) }))

function typed(value: AnyValue): Omit<Tag, 'key'> {
  const { boolValue, intValue, doubleValue, bytesValue } = value
  if (boolValue !== undefined) return { type: 'bool', value: boolValue }
  if (intValue !== undefined)
    return { type: 'int64', value: Number.isSafeInteger(Number(intValue)) ? Number(intValue) : String(intValue) }
  if (doubleValue !== undefined) return { type: 'float64', value: doubleValue }
  return { type: bytesValue ? 'binary' : 'string', value: formatAnyValue(value) }
}
