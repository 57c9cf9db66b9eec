import { toBase64 } from '../../lib/base64.ts'
import { decode, encode, fromJson, type Message } from './codec.ts'
import { groupBy } from '../../lib/group-by.ts'
import { Malformed } from '../protobuf/wire.ts'

/** What services export over OTLP, as messages.ts has it. Times in ns since 1970. */
export interface AnyValue {
  stringValue?: string
  boolValue?: boolean
  intValue?: bigint
  doubleValue?: number
  bytesValue?: Uint8Array
  arrayValue?: { values: AnyValue[] }
  kvlistValue?: { values: KeyValue[] }
}
export interface KeyValue {
  key: string
  value: AnyValue
}
interface Source {
  attributes: KeyValue[]
  schemaUrl: string
}
export type Resource = Source
interface Scope extends Source {
  name: string
  version: string
}

export interface Span {
  traceId: string
  spanId: string
  parentSpanId: string
  traceState: string
  name: string
  kind: number
  startTimeUnixNano: bigint
  endTimeUnixNano: bigint
  attributes: KeyValue[]
  events: SpanEvent[]
  links: { traceId: string; spanId: string; attributes: KeyValue[] }[]
  status: { code: number; message: string }
}
export interface SpanEvent {
  timeUnixNano: bigint
  name: string
  attributes: KeyValue[]
}

export interface LogRecord {
  timeUnixNano: bigint
  observedTimeUnixNano: bigint
  severityNumber: number
  severityText: string
  body: AnyValue
  attributes: KeyValue[]
  traceId: string
  spanId: string
}

export interface Metric {
  name: string
  description: string
  unit: string
  gauge?: { dataPoints: NumberPoint[] }
  sum?: { dataPoints: NumberPoint[]; aggregationTemporality: number; isMonotonic: boolean }
  histogram?: { dataPoints: HistogramPoint[]; aggregationTemporality: number }
  exponentialHistogram?: { dataPoints: Point[]; aggregationTemporality: number }
  summary?: { dataPoints: SummaryPoint[] }
}
export interface Point {
  attributes: KeyValue[]
  startTimeUnixNano: bigint
  timeUnixNano: bigint
  flags: number
}
export interface NumberPoint extends Point {
  asDouble?: number
  asInt?: bigint
}
export interface HistogramPoint extends Point {
  count: bigint
  sum?: number
  bucketCounts: bigint[]
  explicitBounds: number[]
}
export interface SummaryPoint extends Point {
  count: bigint
  sum: number
  quantileValues: { quantile: number; value: number }[]
}

export const signals = ['traces', 'metrics', 'logs'] as const
export type Signal = (typeof signals)[number]
interface Records {
  traces: Span
  metrics: Metric
  logs: LogRecord
}

/** A span, a metric or a log record, with what sent it. Those of one resource or scope share it. */
export interface Item<S extends Signal = Signal> {
  resource: Resource
  scope: Scope
  record: Records[S]
}

/** Where the records of each signal lie in an export. */
const LEVELS = {
  traces: ['resourceSpans', 'scopeSpans', 'spans'],
  metrics: ['resourceMetrics', 'scopeMetrics', 'metrics'],
  logs: ['resourceLogs', 'scopeLogs', 'logRecords'],
} as const

/** Reads the body of an export. Throws Malformed. */
export function readExport<S extends Signal>(signal: S, body: Uint8Array, isJson: boolean): Item<S>[] {
  const [resources, scopes, records] = LEVELS[signal]
  const lists = (message: Message, name: string): Message[] => message[name] as Message[]
  return lists(isJson ? fromJson(signal, parsed(body)) : decode(signal, body), resources).flatMap((ofResource) => {
    const resource = { ...(ofResource['resource'] as Resource), schemaUrl: ofResource['schemaUrl'] as string }
    return lists(ofResource, scopes).flatMap((ofScope) => {
      const scope = { ...(ofScope['scope'] as Scope), schemaUrl: ofScope['schemaUrl'] as string }
      return lists(ofScope, records).map((record): Item<S> => ({
        resource,
        scope,
        record: record as unknown as Records[S],
      }))
    })
  })
}

function parsed(body: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(body))
  } catch (error) {
    throw new Malformed((error as Error).message)
  }
}

/** The message for an export: one part for each resource, and in it one for each scope. */
export function buildExportMessage(signal: Signal, items: readonly Item[]): Message {
  const [resources, scopes, records] = LEVELS[signal]
  return {
    [resources]: [...groupBy(items, ({ resource }) => resource)].map(([resource, ofResource]) => ({
      resource,
      schemaUrl: resource.schemaUrl,
      [scopes]: [...groupBy(ofResource, ({ scope }) => scope)].map(([scope, ofScope]) => ({
        scope,
        schemaUrl: scope.schemaUrl,
        [records]: ofScope.map(({ record }) => record),
      })),
    })),
  }
}

export const writeExport = (signal: Signal, items: readonly Item[]): Uint8Array =>
  encode(signal, buildExportMessage(signal, items))

/** How many spans, data points or log records these are: what OTLP counts. */
export const countRecords = (items: readonly Item[]): number =>
  items.reduce((sum, { record }) => sum + ('unit' in record ? getDataPoints(record).length : 1), 0)

export const getDataPoints = ({ gauge, sum, histogram, exponentialHistogram, summary }: Metric): readonly Point[] =>
  (gauge ?? sum ?? histogram ?? exponentialHistogram ?? summary)?.dataPoints ?? []

export const findAttribute = (attributes: readonly KeyValue[], key: string): AnyValue | undefined =>
  attributes.find((one) => one.key === key)?.value

/** A value as text: lists and maps as JSON. */
export function formatAnyValue(value: AnyValue): string {
  const plain = plainOf(value)
  return plain === null ? '' : typeof plain === 'object' ? JSON.stringify(plain) : String(plain)
}

/** A value as JSON has it. */
function plainOf({
  stringValue,
  boolValue,
  intValue,
  doubleValue,
  bytesValue,
  arrayValue,
  kvlistValue,
}: AnyValue): unknown {
  if (arrayValue) return arrayValue.values.map(plainOf)
  if (kvlistValue) return Object.fromEntries(kvlistValue.values.map(({ key, value }) => [key, plainOf(value)]))
  if (bytesValue) return toBase64(bytesValue)
  return stringValue ?? boolValue ?? (intValue === undefined ? undefined : Number(intValue)) ?? doubleValue ?? null
}
