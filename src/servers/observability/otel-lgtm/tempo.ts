import { buildExportMessage, type Item } from '../../../protocols/otlp/telemetry.ts'
import { jsonReplacer } from '../../../protocols/otlp/scalars.ts'
import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import { search, type Traces } from '../jaeger/search.ts'
import { getServiceName, shortenTraceId, type StoredSpan } from '../jaeger/trace.ts'

const json = (status: number, content: unknown): ServedResponse => ({
  status,
  type: 'application/json',
  body: JSON.stringify(content, jsonReplacer),
})

/**
 * Tempo's API for traces: one by its id, and a search by service. `wall`: in ms. Source:
 * https://grafana.com/docs/tempo/latest/api_docs/
 */
export function answerTempo(traces: Traces, wall: number, { path, query }: ServedRequest): ServedResponse {
  const [, version, id] = /^\/api\/(v2\/)?traces\/([0-9a-f]{1,32})$/i.exec(path) ?? []
  if (id !== undefined) {
    const found = traces.get(shortenTraceId(id.toLowerCase().padStart(32, '0')))
    if (!found) return { status: 404, type: 'text/plain; charset=utf-8', body: 'trace not found' }
    const { resourceSpans } = buildExportMessage('traces', found)
    return json(200, version === undefined ? { batches: resourceSpans } : { trace: { resourceSpans } })
  }
  if (path === '/api/search') return json(200, { traces: found(traces, wall, query).map(inShort), metrics: {} })
  if (path === '/ready' || path === '/api/echo')
    return { status: 200, type: 'text/plain; charset=utf-8', body: path === '/ready' ? 'ready\n' : 'echo' }
  return {
    status: 404,
    type: 'text/plain; charset=utf-8',
    body: "A lab's Tempo answers /api/search?tags=service.name=NAME and /api/traces/ID\n",
  }
}

/** `tags=service.name=orders name=x`, or the same in TraceQL: `q={resource.service.name="orders"}`. */
function found(traces: Traces, wall: number, query: URLSearchParams): StoredSpan[][] {
  const text = query.get('q') ?? query.get('tags') ?? ''
  const tags = new Map(
    [...text.matchAll(/([\w.]+)\s*=\s*(?:"([^"]*)"|([^\s"{}&]+))/g)].map(([, key, quoted, plain]) => [
      key!.replace(/^(resource|span)?\./, ''),
      quoted ?? plain ?? '',
    ]),
  )
  const [service, operation] = [tags.get('service.name'), tags.get('name') ?? '']
  for (const name of ['service.name', 'name']) tags.delete(name)
  const wanted = {
    operation,
    tags,
    from: 0n,
    to: BigInt(wall) * 1_000_000n,
    shortest: 0n,
    longest: 0n,
    limit: Number(query.get('limit') ?? 20) || 20,
  }
  const services = service === undefined ? [...new Set([...traces.values()].flat().map(getServiceName))] : [service]
  return [...new Set(services.flatMap((name) => search(traces, { ...wanted, service: name })))]
}

function inShort(spans: StoredSpan[]): object {
  const root: Item<'traces'> = spans.find(({ record }) => record.parentSpanId === '') ?? spans[0]!
  const { traceId, name, startTimeUnixNano: start, endTimeUnixNano: end } = root.record
  return {
    traceID: shortenTraceId(traceId),
    rootServiceName: getServiceName(root),
    rootTraceName: name,
    startTimeUnixNano: start,
    durationMs: Number((end - start) / 1_000_000n),
  }
}
