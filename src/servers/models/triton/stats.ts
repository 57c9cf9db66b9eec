import type { Ns } from '../../../lib/time.ts'
import { countPending, type CompletedInference } from '../batches.ts'
import { newCount, type Call, type Count, type State, type Stats, type Version } from './state.ts'

const add = (count: Count, ns: Ns): void => {
  count.count++
  count.ns += ns
}

/** Counts a request that a model has answered. The times of a run count for each of its requests, as in Triton. */
export function recordInference(
  stats: Stats,
  { result, since, began, rows, batch, first }: CompletedInference<Call>,
  now: Ns,
  wall: number,
): void {
  stats.last = wall
  if ('error' in result) {
    add(stats.fail, now - since)
    return
  }
  add(stats.success, now - since)
  add(stats.queue, began - since)
  add(stats.compute, now - began)
  stats.rows += rows
  if (!first) return
  stats.runs++
  const size = stats.batches.get(batch) ?? newCount()
  stats.batches.set(batch, size)
  add(size, now - began)
}

/** Source: https://github.com/triton-inference-server/server/blob/main/docs/protocol/extension_statistics.md */
export function statsBody(models: readonly { name: string; number: number; version: Version }[]): string {
  return JSON.stringify({
    model_stats: models.map(({ name, number, version: { stats } }) => {
      // Copying data takes no time in a lab.
      const copied = { count: stats.compute.count, ns: 0 }
      return {
        name,
        version: String(number),
        last_inference: stats.last,
        inference_count: stats.rows,
        execution_count: stats.runs,
        inference_stats: {
          success: stats.success,
          fail: stats.fail,
          queue: stats.queue,
          compute_input: copied,
          compute_infer: stats.compute,
          compute_output: copied,
          cache_hit: newCount(),
          cache_miss: newCount(),
        },
        response_stats: {},
        batch_stats: [...stats.batches]
          .sort(([a], [b]) => a - b)
          .map(([size, time]) => ({
            batch_size: size,
            compute_input: { ...time, ns: 0 },
            compute_infer: time,
            compute_output: { ...time, ns: 0 },
          })),
        memory_usage: [],
      }
    }),
  })
}

/** Source: https://github.com/triton-inference-server/server/blob/main/docs/user_guide/metrics.md */
const METRICS: readonly (readonly [name: string, help: string, value: (stats: Stats) => number])[] = [
  [
    'nv_inference_request_success',
    'Number of successful inference requests, all batch sizes',
    ({ success }) => success.count,
  ],
  ['nv_inference_count', 'Number of inferences performed (does not include cached requests)', ({ rows }) => rows],
  [
    'nv_inference_exec_count',
    'Number of model executions performed (does not include cached requests)',
    ({ runs }) => runs,
  ],
  [
    'nv_inference_request_duration_us',
    'Cumulative inference request duration in microseconds (includes cached requests)',
    ({ success }) => microseconds(success),
  ],
  [
    'nv_inference_queue_duration_us',
    'Cumulative inference queuing duration in microseconds (includes cached requests)',
    ({ queue }) => microseconds(queue),
  ],
  [
    'nv_inference_compute_input_duration_us',
    'Cumulative compute input duration in microseconds (does not include cached requests)',
    () => 0,
  ],
  [
    'nv_inference_compute_infer_duration_us',
    'Cumulative compute inference duration in microseconds (does not include cached requests)',
    ({ compute }) => microseconds(compute),
  ],
  [
    'nv_inference_compute_output_duration_us',
    'Cumulative inference compute output duration in microseconds (does not include cached requests)',
    () => 0,
  ],
]
const microseconds = ({ ns }: Count): number => Math.floor(ns / 1000)

export function metricsPage({ models, batches }: State): string {
  const versions = [...models].flatMap(([name, model]) =>
    [...model.versions]
      .filter(([, { loaded }]) => loaded)
      .map(([number, { stats }]) => ({ name, labels: `model="${name}",version="${number}"`, stats, number })),
  )
  const family = (name: string, help: string, type: string, lines: string[]): string =>
    `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.map((line) => `${name}{${line}\n`).join('')}`
  const [[first, help, value] = METRICS[0]!, ...others] = METRICS
  return [
    family(
      first,
      help,
      'counter',
      versions.map(({ labels, stats }) => `${labels}} ${value(stats)}`),
    ),
    family(
      'nv_inference_request_failure',
      'Number of failed inference requests, all batch sizes',
      'counter',
      versions.flatMap(({ name, number, stats }) =>
        ['OTHER', 'BACKEND', 'CANCELED', 'REJECTED'].map(
          (reason) =>
            `model="${name}",reason="${reason}",version="${number}"} ${reason === 'BACKEND' ? stats.fail.count : 0}`,
        ),
      ),
    ),
    ...others.map(([name, text, valueOf]) =>
      family(
        name,
        text,
        'counter',
        versions.map(({ labels, stats }) => `${labels}} ${valueOf(stats)}`),
      ),
    ),
    family(
      'nv_inference_pending_request_count',
      'Instantaneous number of pending requests awaiting execution per-model.',
      'gauge',
      versions.map(({ name, number, labels }) => `${labels}} ${countPending(batches, `${name}/${number}`)}`),
    ),
  ].join('')
}
