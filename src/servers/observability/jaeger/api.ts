import { parseDuration } from '../../../lib/go-duration.ts'
import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import { dependencies, search, type Traces, type TraceQuery } from './search.ts'
import {
  getSpanKind,
  getServiceName,
  shortenTraceId,
  toJaegerTrace,
  type JaegerTrace,
  type StoredSpan,
} from './trace.ts'

/** A question that cannot be answered. */
class Refused extends Error {
  readonly status: number
  constructor(status: number, message: string) {
    super(message)
    this.status = status
  }
}

interface Answer {
  data: unknown
  total?: number
  errors?: object[]
}

/**
 * Jaeger's query API; null for other paths. `wall`: in ms. Source: https://github.com/jaegertracing/jaeger,
 * cmd/query/app/http_handler.go
 */
export function answerQuery(traces: Traces, wall: number, { path, query }: ServedRequest): ServedResponse | null {
  const [, route, of = '', more = ''] = /^\/api\/([a-z-]+)(?:\/([^/]+))?(?:\/([^/]+))?$/.exec(path) ?? []
  const reply = (status: number, type: string, { data, total = 0, errors }: Answer): ServedResponse => ({
    status,
    type,
    body: `${JSON.stringify({ data, total, limit: 0, offset: 0, errors: errors ?? null })}\n`,
  })
  try {
    const answer = answerTo(traces, wall, {
      route: more === '' ? route : `${route}/${more}`,
      of: decodeURIComponent(of),
      query,
    })
    return answer && reply(200, 'application/json', answer)
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    return reply(error.status, 'text/plain; charset=utf-8', {
      data: null,
      errors: [{ code: error.status, msg: error.message }],
    })
  }
}

function answerTo(
  traces: Traces,
  wall: number,
  { route, of, query }: { route: string | undefined; of: string; query: URLSearchParams },
): Answer | null {
  const spans = (): StoredSpan[] => [...traces.values()].flat()
  const listed = (all: readonly unknown[]): Answer => ({ data: all.length === 0 ? null : all, total: all.length })
  switch (route) {
    case 'services':
      return of === '' ? listed([...new Set(spans().map(getServiceName))]) : null
    case 'services/operations':
      return listed([
        ...new Set(
          spans()
            .filter((span) => getServiceName(span) === of)
            .map(({ record }) => record.name),
        ),
      ])
    case 'operations':
      return operations(spans(), query)
    case 'traces':
      return { data: (of === '' ? chosen(traces, wall, query) : [traceNamed(traces, of)]).map(shown) }
    case 'dependencies': {
      const to = numberIn(query, 'endTs', wall)
      return { data: dependencies(traces, nano(to - numberIn(query, 'lookback', 24 * HOUR)), nano(to)) }
    }
    default:
      return null
  }
}

const HOUR = 3_600_000
const nano = (ms: number): bigint => BigInt(ms) * 1_000_000n

/** A client that got no response sends its spans again: the same span counts once. */
function shown(spans: readonly StoredSpan[]): JaegerTrace {
  const seen = new Set<string>()
  return toJaegerTrace(
    spans.filter(({ record: { spanId, name, startTimeUnixNano, endTimeUnixNano } }) => {
      const { size } = seen
      return seen.add([spanId, startTimeUnixNano, endTimeUnixNano, name].join(' ')).size > size
    }),
  )
}

function operations(spans: readonly StoredSpan[], query: URLSearchParams): Answer {
  const [service, kind] = [query.get('service') ?? '', query.get('spanKind') ?? '']
  if (service === '') throw new Refused(400, "parameter 'service' is required")
  const found = new Map(
    spans
      .filter((span) => getServiceName(span) === service && (kind === '' || getSpanKind(span.record) === kind))
      .map(({ record }) => [`${record.kind} ${record.name}`, { name: record.name, spanKind: getSpanKind(record) }]),
  )
  return { data: [...found.values()], total: found.size }
}

function traceNamed(traces: Traces, id: string): StoredSpan[] {
  if (!/^[0-9a-f]{1,32}$/i.test(id))
    throw new Refused(400, `strconv.ParseUint: parsing ${JSON.stringify(id)}: invalid syntax`)
  const found = traces.get(shortenTraceId(id.toLowerCase().padStart(32, '0')))
  if (!found) throw new Refused(404, 'trace not found')
  return found
}

function chosen(traces: Traces, wall: number, query: URLSearchParams): StoredSpan[][] {
  const ids = query.getAll('traceID')
  if (ids.length > 0)
    return ids.flatMap((id) => {
      const found = traces.get(shortenTraceId(id.toLowerCase().padStart(32, '0')))
      return found ? [found] : []
    })
  const text = (name: string): string => query.get(name) ?? ''
  const wanted: TraceQuery = {
    service: text('service'),
    operation: text('operation'),
    tags: tagsIn(query),
    limit: numberIn(query, 'limit', 100),
    from: BigInt(numberIn(query, 'start', (wall - 48 * HOUR) * 1000)) * 1000n,
    to: BigInt(numberIn(query, 'end', wall * 1000)) * 1000n,
    shortest: durationIn(query, 'minDuration'),
    longest: durationIn(query, 'maxDuration'),
  }
  if (wanted.service === '') throw new Refused(400, "parameter 'service' is required")
  if (wanted.shortest !== 0n && wanted.longest !== 0n && wanted.longest < wanted.shortest)
    throw new Refused(400, "'maxDuration' should be greater than 'minDuration'")
  return search(traces, wanted)
}

function numberIn(query: URLSearchParams, name: string, fallback: number): number {
  const text = query.get(name) ?? ''
  if (text === '') return fallback
  if (!/^-?\d{1,15}$/.test(text) && !/^-?\d{16}$/.test(text))
    throw new Refused(
      400,
      `unable to parse param '${name}': strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`,
    )
  return Number(text)
}

/** Reads a parameter such as 1.5s or 2m30s, in ns; 0 if it is missing. */
function durationIn(query: URLSearchParams, name: string): bigint {
  const text = query.get(name) || '0'
  const ns = parseDuration(text)
  if (ns === null)
    throw new Refused(400, `unable to parse param '${name}': time: invalid duration ${JSON.stringify(text)}`)
  return ns
}

/** `tag=key:value`, any number of times, and `tags={"key":"value"}`. */
function tagsIn(query: URLSearchParams): Map<string, string> {
  const tags = new Map<string, string>()
  for (const tag of query.getAll('tag')) {
    const [key = '', ...value] = tag.split(':')
    if (value.length === 0) throw new Refused(400, `malformed 'tag' parameter, expecting key:value, received: ${tag}`)
    tags.set(key, value.join(':'))
  }
  for (const text of query.getAll('tags'))
    for (const [key, value] of Object.entries(objectIn(text))) tags.set(key, String(value))
  return tags
}

function objectIn(text: string): object {
  try {
    const value: unknown = JSON.parse(text)
    if (typeof value === 'object' && value !== null && Object.values(value).every((one) => typeof one === 'string'))
      return value
  } catch {
    /* Refused below, like other things that are no object of texts. */
  }
  throw new Refused(400, "malformed 'tags' parameter, cannot unmarshal JSON")
}
