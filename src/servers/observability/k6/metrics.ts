import { METRICS, type Metric, type Threshold } from '../../../contract/k6.ts'

/** `values`: only a trend keeps them. For a rate, `sum` counts what was true. */
interface Sink {
  count: number
  sum: number
  values: number[]
}
/** By metric, and by the key of each threshold for a part of one. */
export type Metrics = Map<string, Sink>

export function add(
  metrics: Metrics,
  thresholds: readonly Threshold[],
  metric: Metric,
  value: number | boolean,
  tags: Readonly<Record<string, string>>,
): void {
  const parts = thresholds.filter(
    (one) =>
      one.metric === metric &&
      one.key !== metric &&
      Object.entries(one.tags).every(([name, wanted]) => tags[name] === wanted),
  )
  for (const key of new Set([metric, ...parts.map((one) => one.key)])) {
    let sink = metrics.get(key)
    if (!sink) metrics.set(key, (sink = { count: 0, sum: 0, values: [] }))
    sink.count++
    sink.sum += Number(value)
    if (METRICS[metric] === 'trend') sink.values.push(Number(value))
  }
}

/** Returns a function for `avg`, `p(95)`, `rate` and the like of a metric. */
export function createAggregator(
  metrics: Metrics,
  key: string,
  metric: Metric,
  seconds: number,
): (aggregate: string) => number {
  const { count, sum, values } = metrics.get(key) ?? { count: 0, sum: 0, values: [] }
  const sorted = values.toSorted((a, b) => a - b)
  return (aggregate) => {
    if (count === 0) return 0
    switch (aggregate) {
      case 'avg':
        return sum / count
      case 'count':
        return METRICS[metric] === 'counter' ? sum : count
      case 'rate':
        return METRICS[metric] === 'counter' ? sum / Math.max(seconds, 1e-9) : sum / count
      default:
        return percentile(sorted, { min: 0, med: 50, max: 100 }[aggregate] ?? Number(aggregate.slice(2, -1)))
    }
  }
}

/** Between two values it takes the part of the way. */
function percentile(sorted: readonly number[], percent: number): number {
  const place = (percent / 100) * (sorted.length - 1)
  const below = sorted[Math.floor(place)]!
  return below + (sorted[Math.ceil(place)]! - below) * (place % 1)
}

const COMPARE: Record<string, (a: number, b: number) => boolean> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
  '===': (a, b) => a === b,
  '!=': (a, b) => a !== b,
}
export const satisfiesComparison = (operator: string, a: number, b: number): boolean => COMPARE[operator]!(a, b)
