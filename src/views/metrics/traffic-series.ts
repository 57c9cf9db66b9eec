import { MS, SECOND, type Ns } from '../../lib/time.ts'
import { Labels, NAME } from '../../protocols/promql/labels.ts'
import { isSelected, type Matcher } from '../../protocols/promql/matchers.ts'
import type { Point, Series, SeriesSource } from '../../protocols/promql/series.ts'
import type { SeenRequest } from './seen-requests.ts'

/**
 * The upper ends of the buckets that OpenTelemetry advises, in seconds. Source:
 * https://opentelemetry.io/docs/specs/semconv/http/http-metrics/
 */
const BUCKETS = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10, Infinity]
/** Each part of an address may hold anything. Requests beyond so many kinds of them have no series of their own. */
const MAX_REQUEST_KINDS = 300

type Entries = readonly (readonly [name: string, value: string])[]

/**
 * A histogram as it was at each time. `sums`: of the seconds that the requests took; `buckets`: how many took no longer
 * than each of BUCKETS.
 */
interface Histogram {
  name: string
  labels: Entries
  sum: number
  buckets: number[]
  sums: number[]
  counts: (readonly number[])[]
  since: number
}

/**
 * The requests of a run as the series that services with OpenTelemetry would have:
 * `http_server_request_duration_seconds` as the service measures it, and `http_client_request_duration_seconds` as its
 * caller does. They are there without a Prometheus, as if one had asked each service at every `interval`.
 */
export class TrafficSeries implements SeriesSource {
  readonly #series: Series[]

  /** `epoch`: ms since 1970 at the run's start. */
  constructor(requests: readonly SeenRequest[], epoch: number, end: Ns) {
    const interval = intervalOf(end)
    const kinds = new Map<string, Histogram>()
    const times: number[] = []
    let next = 0
    for (let t = interval; t <= end; t += interval) {
      for (; next < requests.length && requests[next]!.end <= t; next++) countIn(kinds, requests[next]!, times.length)
      times.push(epoch + t / MS)
      for (const histogram of kinds.values()) {
        histogram.sums.push(histogram.sum)
        histogram.counts.push([...histogram.buckets])
      }
    }
    this.#series = [...kinds.values()].flatMap((histogram) => seriesOf(histogram, times))
  }

  select(matchers: readonly Matcher[]): Series[] {
    return this.#series.filter(({ labels }) => isSelected(labels, matchers))
  }
}

/** A second; more in a long run, so that it has some hundred values. */
const intervalOf = (end: Ns): Ns =>
  ([1, 5, 15, 60, 300, 900].find((seconds) => end <= seconds * 600 * SECOND) ?? 3600) * SECOND

function countIn(kinds: Map<string, Histogram>, request: SeenRequest, since: number): void {
  const { from, to, method, route, status, took, answered, error } = request
  const outcome: Entries = [
    ...(status === null ? [] : [['http_response_status_code', String(status)] as const]),
    ...(error === '' ? [] : [['error_type', error] as const]),
  ]
  if (answered !== null)
    add(
      'http_server_request_duration_seconds',
      [['job', to], ['http_request_method', method], ['http_route', route], ...outcome],
      answered,
    )
  add(
    'http_client_request_duration_seconds',
    [['job', from], ['server_address', to], ['http_request_method', method], ...outcome],
    took,
  )

  function add(name: string, labels: Entries, duration: Ns): void {
    const key = `${name} ${JSON.stringify(labels)}`
    let histogram = kinds.get(key)
    if (!histogram && kinds.size >= MAX_REQUEST_KINDS) return
    if (!histogram)
      kinds.set(key, (histogram = { name, labels, sum: 0, buckets: BUCKETS.map(() => 0), sums: [], counts: [], since }))
    const seconds = duration / SECOND
    histogram.sum += seconds
    for (let i = BUCKETS.length - 1; i >= 0 && seconds <= BUCKETS[i]!; i--) histogram.buckets[i]!++
  }
}

function seriesOf({ name, labels, sums, counts, since }: Histogram, times: readonly number[]): Series[] {
  const one = (suffix: string, more: Entries, valueAt: (i: number) => number): Series => {
    let points: Point[] | null = null
    return {
      labels: Labels.of([[NAME, name + suffix], ...labels, ...more]),
      // Most of them are never asked for.
      get points() {
        return (points ??= counts.map((_, i) => ({ time: times[since + i]!, value: valueAt(i) })))
      },
    }
  }
  return [
    ...BUCKETS.map((end, bucket) =>
      one('_bucket', [['le', end === Infinity ? '+Inf' : String(end)]], (i) => counts[i]![bucket]!),
    ),
    one('_sum', [], (i) => sums[i]!),
    one('_count', [], (i) => counts[i]!.at(-1)!),
  ]
}
