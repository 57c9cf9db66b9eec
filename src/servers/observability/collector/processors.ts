import { sha256 } from '@noble/hashes/sha2.js'
import type { AttributeAction, CollectorProcessor, Literal } from '../../../contract/otel-collector.ts'
import { toHex } from '../../../lib/bytes.ts'
import {
  findAttribute,
  formatAnyValue,
  type AnyValue,
  type Item,
  type KeyValue,
  type Metric,
  type Point,
  type Signal,
} from '../../../protocols/otlp/telemetry.ts'
import { encodeUtf8 } from '../../payload.ts'
import { evaluateCondition } from './condition.ts'

/**
 * What comes out of a processor that holds nothing back. What came in stays as it is: other pipelines may have it, too.
 */
export function applyProcessor(processor: CollectorProcessor, signal: Signal, items: readonly Item[]): readonly Item[] {
  switch (processor.type) {
    case 'attributes':
      return items.map((item) => ({
        ...item,
        record: withAttributes(item.record, (attributes) => changed(attributes, processor.actions)),
      }))
    case 'resource': {
      const resources = new Map(
        [...new Set(items.map(({ resource }) => resource))].map((resource) => [
          resource,
          { ...resource, attributes: changed(resource.attributes, processor.actions) },
        ]),
      )
      return items.map((item) => ({ ...item, resource: resources.get(item.resource)! }))
    }
    case 'filter': {
      const conditions = processor[signal]
      return conditions.length === 0
        ? items
        : items.filter((item) => !conditions.some((condition) => evaluateCondition(condition, item)))
    }
    case 'probabilistic_sampler':
      return items.filter(({ record }) => !('traceId' in record) || isSampled(record.traceId, processor.percentage))
    default:
      return items
  }
}

/** The same for all spans of a trace, and in every Collector: by the end of the trace's id, which is random. */
export const isSampled = (traceId: string, percentage: number): boolean =>
  Number.parseInt(traceId.slice(-13) || '0', 16) / 2 ** 52 < percentage / 100

/** The attributes of a metric are those of its data points. */
function withAttributes(
  record: Item['record'],
  change: (attributes: readonly KeyValue[]) => KeyValue[],
): Item['record'] {
  if ('attributes' in record) return { ...record, attributes: change(record.attributes) }
  const metric: Record<string, unknown> = { ...record }
  for (const [name, data] of Object.entries(metric)) {
    const points = (data as { dataPoints?: Point[] } | null)?.dataPoints
    if (points)
      metric[name] = {
        ...(data as object),
        dataPoints: points.map((point) => ({ ...point, attributes: change(point.attributes) })),
      }
  }
  return metric as unknown as Metric
}

function changed(attributes: readonly KeyValue[], actions: readonly AttributeAction[]): KeyValue[] {
  let after = [...attributes]
  for (const { action, key, value, from } of actions) {
    const before = findAttribute(after, key)
    const next = from === undefined ? valueOf(value ?? null) : findAttribute(after, from)
    if (action === 'delete') after = after.filter((one) => one.key !== key)
    else if (action === 'hash')
      after = after.map((one) =>
        one.key === key ? { key, value: { stringValue: toHex(sha256(encodeUtf8(formatAnyValue(one.value)))) } } : one,
      )
    else if (next && before && action !== 'insert')
      after = after.map((one) => (one.key === key ? { key, value: next } : one))
    else if (next && !before && action !== 'update') after.push({ key, value: next })
  }
  return after
}

function valueOf(value: Literal): AnyValue {
  if (typeof value === 'boolean') return { boolValue: value }
  if (typeof value === 'number') return Number.isInteger(value) ? { intValue: BigInt(value) } : { doubleValue: value }
  return { stringValue: value ?? '' }
}
