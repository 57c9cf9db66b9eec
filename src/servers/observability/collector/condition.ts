import type { Comparison, Condition, Literal, Operand } from '../../../contract/otel-collector.ts'
import { ENUMERATIONS } from '../../../protocols/otlp/messages.ts'
import {
  findAttribute,
  formatAnyValue,
  type AnyValue,
  type Item,
  type KeyValue,
} from '../../../protocols/otlp/telemetry.ts'
import { compile } from '../../../protocols/re2/regexp.ts'

/** Whether a condition of a file holds for a span, a metric or a log record. */
export function evaluateCondition(condition: Condition, item: Item): boolean {
  if ('all' in condition) return condition.all.every((one) => evaluateCondition(one, item))
  if ('any' in condition) return condition.any.some((one) => evaluateCondition(one, item))
  if ('not' in condition) return !evaluateCondition(condition.not, item)
  if ('match' in condition) {
    const value = valueOf(condition.match, item)
    return value !== null && compile(condition.pattern).occursIn(String(value))
  }
  return compared(valueOf(condition.left, item), condition.op, valueOf(condition.right, item))
}

function compared(left: Literal, op: Comparison, right: Literal): boolean {
  if (op === '==') return left === right
  if (op === '!=') return left !== right
  if (left === null || right === null || typeof left !== typeof right) return false
  return op === '<' ? left < right : op === '<=' ? left <= right : op === '>' ? left > right : left >= right
}

function valueOf(operand: Operand, { resource, scope, record }: Item): Literal {
  if ('literal' in operand) return operand.literal
  const { path, key } = operand
  if (path === 'attributes') return attribute('attributes' in record ? record.attributes : [], key)
  if (path === 'resource.attributes') return attribute(resource.attributes, key)
  if (/scope\.(name|version)$/.test(path)) return path.endsWith('name') ? scope.name : scope.version
  const fields = record as unknown as Record<string, unknown>
  switch (path) {
    case 'kind.string':
      return (ENUMERATIONS['SpanKind']![fields['kind'] as number] ?? '')
        .replace('SPAN_KIND_', '')
        .replace(/\B\w+/, (rest) => rest.toLowerCase())
    case 'status.code':
    case 'status.message':
      return (fields['status'] as Record<string, Literal>)[path.slice(7)] ?? null
    case 'body':
      return literalOf(fields['body'] as AnyValue)
    case 'severity_text':
      return fields['severityText'] as string
    case 'severity_number':
      return fields['severityNumber'] as number
    case 'trace_id.string':
      return fields['traceId'] as string
    case 'span_id.string':
      return fields['spanId'] as string
    case 'parent_span_id.string':
      return fields['parentSpanId'] as string
    default:
      return (fields[path] as Literal | undefined) ?? null
  }
}

function attribute(attributes: readonly KeyValue[], key = ''): Literal {
  const value = findAttribute(attributes, key)
  return value ? literalOf(value) : null
}

const literalOf = (value: AnyValue): Literal =>
  value.boolValue ??
  value.doubleValue ??
  (value.intValue === undefined ? formatAnyValue(value) : Number(value.intValue))
