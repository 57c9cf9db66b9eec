import { parseNumberLiteral } from '../literals.ts'
import type { Labels } from '../labels.ts'
import { NAME } from '../labels.ts'
import type { Sample } from '../series.ts'
import type { Invocation, PromqlFunction } from './function.ts'
import { remarkOnQuantile } from './quantile-remark.ts'

/** The number of observations up to a limit. */
interface Bucket {
  limit: number
  count: number
}
interface Histogram {
  labels: Labels
  buckets: Bucket[]
}

const OF_BUCKET = ['le', NAME]
/** Tolerance for rounding errors. */
const TOLERANCE = 1e-12

/** The buckets of each histogram, from the lowest limit to the highest. */
function histogramsIn(vector: readonly Sample[], { call, remark }: Invocation): Histogram[] {
  const histograms = new Map<string, { labels: Labels; counts: Map<number, number> }>()
  for (const { labels, value } of vector) {
    const limit = /^[+-]?(inf|[\d.]+(e[+-]?\d+)?)$/i.test(labels.get('le')) ? parseNumberLiteral(labels.get('le')) : NaN
    if (Number.isNaN(limit)) {
      remark(
        'warning',
        `bucket label "le" is missing or has a malformed value of ${JSON.stringify(labels.get('le'))}`,
        call.of.at(-1)!.place,
      )
      continue
    }
    const own = labels.without(OF_BUCKET)
    const histogram = histograms.get(own.key) ?? { labels: own, counts: new Map<number, number>() }
    histogram.counts.set(limit, (histogram.counts.get(limit) ?? 0) + value)
    histograms.set(own.key, histogram)
  }
  return [...histograms.values()].map(({ labels, counts }) => ({
    labels,
    buckets: [...counts].map(([limit, count]) => ({ limit, count })).sort((a, b) => a.limit - b.limit),
  }))
}

/**
 * Makes the counts rise with the limits. A higher limit cannot have fewer observations, but a scrape in between can
 * make it appear so. Returns whether anything changed.
 */
function straighten(buckets: Bucket[]): boolean {
  let [most, isForced] = [-Infinity, false]
  for (const bucket of buckets) {
    if (bucket.count < most) {
      isForced ||= most - bucket.count > TOLERANCE * most
      bucket.count = most
    }
    most = Math.max(most, bucket.count)
  }
  return isForced
}

/**
 * Calculates a quantile. Within a bucket, observations count as evenly distributed. Source:
 * https://prometheus.io/docs/prometheus/latest/querying/functions/#histogram_quantile
 */
function quantileOf(part: number, buckets: readonly Bucket[]): number {
  const all = buckets.at(-1)?.count ?? 0
  if (buckets.length < 2 || buckets.at(-1)!.limit !== Infinity || !(all > 0) || Number.isNaN(part)) return NaN
  if (part < 0) return -Infinity
  if (part > 1) return Infinity
  const rank = part * all
  const at = buckets.findIndex(({ count }) => count >= rank)
  const { limit, count } = buckets[at]!
  if (at === buckets.length - 1) return buckets.at(-2)!.limit
  if (at === 0 && limit <= 0) return limit
  const below = buckets[at - 1] ?? { limit: 0, count: 0 }
  return below.limit + (limit - below.limit) * ((rank - below.count) / (count - below.count))
}

/** The number of observations up to a value. The first bucket begins at 0, unless its limit is not above that. */
function rankOf(value: number, buckets: readonly Bucket[]): number {
  const all = buckets.at(-1)!.count
  let below: Bucket = { limit: buckets[0]!.limit > 0 ? 0 : -Infinity, count: 0 }
  for (const bucket of buckets) {
    if (value <= below.limit) return Math.min(all, below.count)
    if (value < bucket.limit) {
      if (below.limit === -Infinity) return Math.min(all, bucket.count)
      return Math.min(
        all,
        below.count + ((bucket.count - below.count) * (value - below.limit)) / (bucket.limit - below.limit),
      )
    }
    below = bucket
  }
  return all
}

/**
 * Calculates the share of the observations between two values. Source:
 * https://prometheus.io/docs/prometheus/latest/querying/functions/#histogram_fraction
 */
function fractionOf(lower: number, upper: number, buckets: readonly Bucket[]): number {
  const { limit, count } = buckets.at(-1)!
  if (limit !== Infinity || count === 0 || Number.isNaN(lower) || Number.isNaN(upper)) return NaN
  return lower >= upper ? 0 : (rankOf(upper, buckets) - rankOf(lower, buckets)) / count
}

export const BUCKETS: Record<string, PromqlFunction> = {
  histogram_quantile: {
    takes: ['scalar', 'vector'],
    gives: 'vector',
    run([part, vector], invocation) {
      remarkOnQuantile(part as number, invocation.call.of[0]!.place, invocation.remark)
      return histogramsIn(vector as Sample[], invocation).map(({ labels, buckets }) => {
        if (straighten(buckets))
          invocation.remark(
            'info',
            'input to histogram_quantile needed to be fixed for monotonicity (see https://prometheus.io/docs/prometheus/latest/querying/functions/#histogram_quantile)',
            invocation.call.of[1]!.place,
          )
        return { labels, value: quantileOf(part as number, buckets) }
      })
    },
  },
  histogram_fraction: {
    takes: ['scalar', 'scalar', 'vector'],
    gives: 'vector',
    run: ([lower, upper, vector], invocation) =>
      histogramsIn(vector as Sample[], invocation).map(({ labels, buckets }) => ({
        labels,
        value: fractionOf(lower as number, upper as number, buckets),
      })),
  },
}
