import { METRICS, type LoadTest, type Metric, type Threshold } from '../../../contract/k6.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import { createAggregator, satisfiesComparison, type Metrics } from './metrics.ts'

export interface Result {
  test: LoadTest
  metrics: Metrics
  /** By their texts. */
  checks: Map<string, { passed: number; failed: number }>
  took: Ns
  interrupted: number
  users: number
}

/** The numbers at the end of a test as k6 prints them, and the metrics whose thresholds were crossed. */
export function summarise({ test, metrics, checks, took, interrupted, users }: Result): {
  text: string
  crossed: string[]
} {
  const seconds = took / SECOND
  const crossed = new Set<string>()
  const judge = ({ key, text, metric, aggregate, operator, limit }: Threshold): string => {
    const value = createAggregator(metrics, key, metric, seconds)(aggregate)
    const isMet = satisfiesComparison(operator, value, limit)
    if (!isMet) crossed.add(key)
    return `    ${isMet ? '\u2713' : '\u2717'} '${text}' ${aggregate}=${valueText(metric, aggregate, value)}`
  }
  const thresholds = [...new Set(test.thresholds.map(({ key }) => key))].flatMap((key) => [
    '',
    `    ${key}`,
    ...test.thresholds.filter((one) => one.key === key).map(judge),
  ])
  const line = (metric: Metric, key: string = metric): string =>
    `    ${(key === metric ? `${key}` : `  ${key.slice(metric.length)}`).padEnd(31, '.')}: ${numbersText(metric, createAggregator(metrics, key, metric, seconds), metrics.get(key))}`
  const parts = (metric: Metric): string[] =>
    [...metrics.keys()].filter((key) => key.startsWith(`${metric}{`)).map((key) => line(metric, key))
  const lines = (...names: Metric[]): string[] =>
    names.filter((name) => metrics.has(name)).flatMap((name) => [line(name), ...parts(name)])
  const text = [
    ...(thresholds.length > 0 ? ['', '  \u2588 THRESHOLDS', ...thresholds, ''] : []),
    '',
    '  \u2588 TOTAL RESULTS',
    ...(checks.size > 0
      ? [
          '',
          ...lines('checks'),
          '',
          ...[...checks].flatMap(([name, { passed, failed }]) => [
            `    ${failed === 0 ? '\u2713' : '\u2717'} ${name}`,
            ...(failed === 0
              ? []
              : [
                  `      \u21b3  ${Math.floor((100 * passed) / (passed + failed))}% \u2014 \u2713 ${passed} / \u2717 ${failed}`,
                ]),
          ]),
        ]
      : []),
    '',
    '    HTTP',
    ...lines('http_req_duration', 'http_req_failed', 'http_reqs'),
    '',
    '    EXECUTION',
    ...lines('dropped_iterations', 'iteration_duration', 'iterations'),
    `    ${'vus_max'.padEnd(31, '.')}: ${users}`,
    '',
    `running (${timeText(took / 1e6)}), 00/${users} VUs, ${metrics.get('iterations')?.sum ?? 0} complete and ${interrupted} interrupted iterations`,
  ].join('\n')
  return { text, crossed: [...crossed] }
}

const TREND = ['avg', 'min', 'med', 'max', 'p(90)', 'p(95)']

function numbersText(metric: Metric, of: (aggregate: string) => number, sink = { count: 0, sum: 0 }): string {
  if (METRICS[metric] === 'trend') return TREND.map((aggregate) => `${aggregate}=${timeText(of(aggregate))}`).join(' ')
  if (METRICS[metric] === 'rate') return `${percentText(of('rate'))} ${sink.sum} out of ${sink.count}`
  return `${of('count')} ${of('rate').toFixed(2)}/s`
}

const valueText = (metric: Metric, aggregate: string, value: number): string =>
  METRICS[metric] === 'trend' && aggregate !== 'count'
    ? timeText(value)
    : METRICS[metric] === 'rate'
      ? percentText(value)
      : String(Number(value.toFixed(2)))

const percentText = (share: number): string => `${(100 * share).toFixed(2)}%`

/** 340\u00b5s, 12.4ms, 1.5s, 2m5s. */
function timeText(ms: number): string {
  const trim = (n: number): string => String(Number(n.toFixed(2)))
  if (ms >= 60_000) return `${Math.floor(ms / 60_000)}m${trim((ms % 60_000) / 1000)}s`
  return ms >= 1000 ? `${trim(ms / 1000)}s` : ms >= 1 || ms === 0 ? `${trim(ms)}ms` : `${trim(ms * 1000)}\u00b5s`
}
