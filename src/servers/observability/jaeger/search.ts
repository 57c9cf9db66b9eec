import { formatThousands, SERVER_LIMITS } from '../../../contract/limits.ts'
import { explainOnce, type Explained } from '../../explain-once.ts'
import type { ServerIo } from '../../server.ts'
import { getServiceName, spanTags, toTags, shortenTraceId, type StoredSpan } from './trace.ts'

/** By trace id, in the order in which they came. */
export type Traces = Map<string, StoredSpan[]>

/** As many as Jaeger's own configuration keeps; the oldest go first. */
const MAX_TRACES = 100_000

const TOO_MANY = `A lab keeps ${formatThousands(SERVER_LIMITS.spans)} spans, so the oldest traces are now being dropped. Sample fewer traces, for example with OTEL_TRACES_SAMPLER=parentbased_traceidratio and OTEL_TRACES_SAMPLER_ARG=0.1.`

/** The part of a server's state that keeps traces. `spans`: how many they have together. */
export interface TraceStore extends Explained {
  traces: Traces
  spans?: number
}

export function store(io: ServerIo, state: TraceStore, items: readonly StoredSpan[]): void {
  const { traces } = state
  for (const item of items) {
    const id = shortenTraceId(item.record.traceId)
    const spans = traces.get(id)
    if (spans) spans.push(item)
    else traces.set(id, [item])
  }
  state.spans = (state.spans ?? 0) + items.length
  if (state.spans > SERVER_LIMITS.spans) explainOnce(io, state, 'limit', TOO_MANY)
  for (const [id, spans] of traces) {
    if (traces.size <= MAX_TRACES && state.spans <= SERVER_LIMITS.spans) break
    traces.delete(id)
    state.spans -= spans.length
  }
}

/** What a trace needs: one span that has all of it. Times and durations in ns; an empty text is any. */
export interface TraceQuery {
  service: string
  operation: string
  tags: ReadonlyMap<string, string>
  from: bigint
  to: bigint
  shortest: bigint
  longest: bigint
  limit: number
}

/** The newest that fit. */
export function search(traces: Traces, wanted: TraceQuery): StoredSpan[][] {
  const found = [...traces.values()].filter((spans) => spans.some((span) => fits(span, wanted)))
  const begin = (spans: StoredSpan[]): bigint => spans[0]!.record.startTimeUnixNano
  return wanted.limit > 0 && found.length > wanted.limit
    ? found.sort((a, b) => Number(begin(a) - begin(b))).slice(-wanted.limit)
    : found
}

function fits(item: StoredSpan, { service, operation, tags, from, to, shortest, longest }: TraceQuery): boolean {
  const { name, startTimeUnixNano: start, endTimeUnixNano: end, events } = item.record
  if (getServiceName(item) !== service || (operation !== '' && name !== operation) || start < from || start > to)
    return false
  if ((shortest !== 0n && end - start < shortest) || (longest !== 0n && end - start > longest)) return false
  if (tags.size === 0) return true
  const has = [
    ...spanTags(item),
    ...toTags(item.resource.attributes),
    ...events.flatMap((event) => [{ key: 'event', value: event.name }, ...toTags(event.attributes)]),
  ]
  return [...tags].every(([key, text]) => has.some((tag) => tag.key === key && String(tag.value) === text))
}

/** How often each service called another, in the traces that have begun between two times. */
export function dependencies(
  traces: Traces,
  from: bigint,
  to: bigint,
): { parent: string; child: string; callCount: number }[] {
  const links = new Map<string, { parent: string; child: string; callCount: number }>()
  for (const spans of traces.values()) {
    if (!spans.some(({ record }) => record.startTimeUnixNano > from && record.startTimeUnixNano < to)) continue
    const byId = new Map(spans.map((span) => [span.record.spanId, span]))
    for (const span of spans) {
      const above = byId.get(span.record.parentSpanId)
      const [parent, child] = [above ? getServiceName(above) : '', getServiceName(span)]
      if (!above || parent === child) continue
      const link = links.get(`${parent}\n${child}`) ?? { parent, child, callCount: 0 }
      link.callCount++
      links.set(`${parent}\n${child}`, link)
    }
  }
  return [...links.values()]
}
