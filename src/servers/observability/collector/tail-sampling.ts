import type { SamplingPolicy } from '../../../contract/otel-collector.ts'
import { findAttribute, formatAnyValue, type Item } from '../../../protocols/otlp/telemetry.ts'
import { compile } from '../../../protocols/re2/regexp.ts'
import { isSampled } from './processors.ts'

/** Whether a policy keeps a trace, by all of its spans that have come. */
export function shouldKeepTrace(policy: SamplingPolicy, spans: readonly Item<'traces'>[]): boolean {
  const attributes = (key: string) =>
    spans.flatMap(
      ({ record, resource }) => findAttribute(record.attributes, key) ?? findAttribute(resource.attributes, key) ?? [],
    )
  switch (policy.type) {
    case 'always_sample':
      return true
    case 'latency':
      return tookMs(spans) >= policy.threshold
    case 'status_code':
      return spans.some(({ record }) => policy.codes.includes(record.status.code))
    case 'probabilistic':
      return isSampled(spans[0]!.record.traceId, policy.percentage)
    case 'string_attribute':
      return attributes(policy.key)
        .map(formatAnyValue)
        .some((text) =>
          policy.values.some((value) => (policy.isPattern ? compile(value).occursIn(text) : value === text)),
        )
    case 'numeric_attribute':
      return attributes(policy.key).some(
        ({ intValue }) => intValue !== undefined && intValue >= policy.least && intValue <= policy.most,
      )
    case 'span_count':
      return spans.length >= policy.least
    case 'and':
      return policy.all.every((one) => shouldKeepTrace(one, spans))
  }
}

/** From the first beginning to the last end. */
function tookMs(spans: readonly Item<'traces'>[]): number {
  const least = (times: bigint[]): bigint => times.reduce((a, b) => (a < b ? a : b))
  return (
    Number(
      -least(spans.map(({ record }) => -record.endTimeUnixNano)) -
        least(spans.map(({ record }) => record.startTimeUnixNano)),
    ) / 1e6
  )
}
