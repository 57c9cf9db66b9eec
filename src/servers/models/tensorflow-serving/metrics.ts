import type { Ns } from '../../../lib/time.ts'
import { formatPrintfG } from '../numbers.ts'

/** Counts and times of requests, by the labels of their series. */
export interface Metrics {
  requests: Map<string, number>
  latencies: Map<string, Latency>
  runtimes: Map<string, Latency>
}
interface Latency {
  buckets: number[]
  sum: number
}

export const newMetrics = (): Metrics => ({ requests: new Map(), latencies: new Map(), runtimes: new Map() })

/** Upper limits in microseconds: 10, then 1.8 times the one before. */
const LIMITS = Array.from({ length: 33 }, (_, i) => 10 * 1.8 ** i)

export const countRequest = ({ requests }: Metrics, model: string, status: string): void => {
  const labels = labelsOf({ model_name: model, status })
  requests.set(labels, (requests.get(labels) ?? 0) + 1)
}

export const timeRequest = ({ latencies }: Metrics, model: string, api: string, time: Ns): void =>
  add(latencies, labelsOf({ model_name: model, API: api, entrypoint: 'REST' }), time)
export const timeRun = ({ runtimes }: Metrics, model: string, time: Ns): void =>
  add(runtimes, labelsOf({ model_name: model, API: 'Predict', runtime: 'TF1' }), time)

const labelsOf = (labels: Record<string, string>): string =>
  Object.entries(labels)
    .map(([name, value]) => `${name}="${value.replace(/[\\"]/g, '\\$&')}"`)
    .join(',')

function add(latencies: Map<string, Latency>, labels: string, time: Ns): void {
  const microseconds = Math.floor(time / 1000)
  const latency = latencies.get(labels) ?? { buckets: Array.from({ length: LIMITS.length + 1 }, () => 0), sum: 0 }
  latencies.set(labels, latency)
  const bucket = LIMITS.findIndex((limit) => microseconds < limit)
  latency.buckets[bucket < 0 ? LIMITS.length : bucket]!++
  latency.sum += microseconds
}

/**
 * The page of metrics. Source:
 * https://github.com/tensorflow/serving/blob/master/tensorflow_serving/util/prometheus_exporter.cc
 */
export function metricsPage({ requests, latencies, runtimes }: Metrics): string {
  const lines = [
    ...(requests.size > 0
      ? [
          '# TYPE :tensorflow:serving:request_count counter',
          ...[...requests].map(([labels, count]) => `:tensorflow:serving:request_count{${labels}} ${count}`),
        ]
      : []),
    ...histogram(':tensorflow:serving:request_latency', latencies),
    ...histogram(':tensorflow:serving:runtime_latency', runtimes),
  ]
  return `${lines.join('\n')}\n`
}

const histogram = (name: string, latencies: Map<string, Latency>): string[] =>
  latencies.size === 0
    ? []
    : [
        `# TYPE ${name} histogram`,
        ...[...latencies].flatMap(([labels, { buckets, sum }]) => {
          let count = 0
          return [
            ...buckets.map(
              (own, i) =>
                `${name}_bucket{${labels},le="${i < LIMITS.length ? formatPrintfG(LIMITS[i]!, 6) : '+Inf'}"} ${(count += own)}`,
            ),
            `${name}_sum{${labels}} ${formatPrintfG(sum, 6)}`,
            `${name}_count{${labels}} ${count}`,
          ]
        }),
      ]
