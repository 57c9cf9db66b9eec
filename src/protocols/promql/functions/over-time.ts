import type { Point } from '../series.ts'
import { mean, quantile, sum, variance } from '../statistics.ts'
import { PromqlError } from '../errors.ts'
import { remarkOnQuantile } from './quantile-remark.ts'
import { defineRangeFunction, type PromqlFunction } from './function.ts'

/** A function that calculates one value from all values of a range. */
const ofValues = (
  compute: (values: readonly number[]) => number,
  options: Parameters<typeof defineRangeFunction>[1] = {},
): PromqlFunction => defineRangeFunction(({ points }) => compute(points.map(({ value }) => value)), options)
/** A function that returns when a point of a range was recorded, in seconds. */
const timeOf = (choose: (points: readonly Point[]) => Point): PromqlFunction =>
  defineRangeFunction(({ points }) => choose(points).time / 1000, { experimental: true })

/** The last value that no other exceeds; NaN only if there is nothing else. */
const best =
  (exceeds: (value: number, before: number) => boolean) =>
  (points: readonly Point[]): Point =>
    points.reduce((so, point) =>
      Number.isNaN(so.value) || point.value === so.value || exceeds(point.value, so.value) ? point : so,
    )
const largest = best((value, before) => value > before)
const smallest = best((value, before) => value < before)

/** The median distance from the median. */
function medianDeviation(values: readonly number[]): number {
  if (values.some(Number.isNaN)) return NaN
  const middle = quantile(0.5, values)
  return quantile(
    0.5,
    values.map((value) => Math.abs(value - middle)),
  )
}

/**
 * Holt's linear method. `level` and `trend` are the weights of the newest values. Source:
 * https://en.wikipedia.org/wiki/Exponential_smoothing#Double_exponential_smoothing_(Holt_linear)
 */
function smoothed(points: readonly Point[], level: number, trend: number): number | null {
  for (const [name, factor] of [
    ['smoothing', level],
    ['trend', trend],
  ] as const)
    if (!(factor > 0 && factor < 1))
      throw new PromqlError(`invalid ${name} factor. Expected: 0 < factor < 1, got: ${factor}`)
  if (points.length < 2) return null
  let [value, rise] = [points[0]!.value, points[1]!.value - points[0]!.value]
  for (const point of points.slice(1)) {
    const next = level * point.value + (1 - level) * (value + rise)
    rise = trend * (next - value) + (1 - trend) * rise
    value = next
  }
  return value
}

export const OVER_TIME: Record<string, PromqlFunction> = {
  avg_over_time: ofValues(mean),
  sum_over_time: ofValues(sum),
  count_over_time: ofValues((values) => values.length),
  min_over_time: defineRangeFunction(({ points }) => smallest(points).value),
  max_over_time: defineRangeFunction(({ points }) => largest(points).value),
  stdvar_over_time: ofValues(variance),
  stddev_over_time: ofValues((values) => Math.sqrt(variance(values))),
  mad_over_time: ofValues(medianDeviation, { experimental: true }),
  last_over_time: defineRangeFunction(({ points }) => points.at(-1)!.value, { keepsName: true }),
  first_over_time: defineRangeFunction(({ points }) => points[0]!.value, { keepsName: true, experimental: true }),
  present_over_time: ofValues(() => 1),
  ts_of_min_over_time: timeOf(smallest),
  ts_of_max_over_time: timeOf(largest),
  ts_of_first_over_time: timeOf((points) => points[0]!),
  ts_of_last_over_time: timeOf((points) => points.at(-1)!),
  quantile_over_time: defineRangeFunction(
    ({ points, numbers: [part], invocation }) => {
      remarkOnQuantile(part!, invocation.call.of[0]!.place, invocation.remark)
      return quantile(
        part!,
        points.map(({ value }) => value),
      )
    },
    { before: 1 },
  ),
  double_exponential_smoothing: defineRangeFunction(
    ({ points, numbers: [level, trend] }) => smoothed(points, level!, trend!),
    {
      after: 2,
      experimental: true,
    },
  ),
}
