import { NAME } from '../labels.ts'
import { Sum } from '../statistics.ts'
import { defineRangeFunction, type PromqlFunction, type SeriesWindow } from './function.ts'

const A_COUNTER = /_(total|sum|count|bucket)$/

/**
 * Calculates how much a value has changed over a range. The change between the first and last point is extrapolated to
 * both ends of the range. Where an end is 1.1 average distances away or more, it is extrapolated by half a distance
 * only. A counter never goes below zero. Source: `extrapolatedRate` of Prometheus' promql/functions.go
 */
function change({ points, from, to }: SeriesWindow, isCounter: boolean): number | null {
  const [first, last] = [points[0]!, points.at(-1)!]
  if (points.length < 2) return null
  let difference = last.value - first.value
  // A counter starts at zero again after a restart.
  if (isCounter)
    for (let i = 1; i < points.length; i++)
      if (points[i]!.value < points[i - 1]!.value) difference += points[i - 1]!.value
  const span = last.time - first.time
  const usual = span / (points.length - 1)
  const reach = (gap: number): number => (gap >= usual * 1.1 ? usual / 2 : gap)
  let before = reach(first.time - from)
  if (isCounter && difference > 0 && first.value >= 0) before = Math.min(before, span * (first.value / difference))
  return difference * ((span + before + reach(to - last.time)) / span)
}

function counted(stretch: SeriesWindow): number | null {
  const name = stretch.labels.get(NAME)
  if (name !== '' && !A_COUNTER.test(name)) {
    stretch.invocation.remark(
      'info',
      `metric might not be a counter, name does not end in _total/_sum/_count/_bucket: ${JSON.stringify(name)}`,
      stretch.argument.place,
    )
  }
  return change(stretch, true)
}

/** The difference between the last two points. */
function latest({ points }: SeriesWindow, isCounter: boolean): { difference: number; seconds: number } | null {
  const [before, last] = points.slice(-2)
  if (!before || !last || last.time === before.time) return null
  const isReset = isCounter && last.value < before.value
  return { difference: isReset ? last.value : last.value - before.value, seconds: (last.time - before.time) / 1000 }
}

/** Fits a line to the points. Returns its slope per second and its value at a time. */
function line({ points }: SeriesWindow, time: number): { slope: number; value: number } {
  const first = points[0]!.value
  if (points.every(({ value }) => value === first))
    return Number.isFinite(first) ? { slope: 0, value: first } : { slope: NaN, value: NaN }
  const [x, y, xy, xx] = [new Sum(), new Sum(), new Sum(), new Sum()]
  for (const point of points) {
    const at = (point.time - time) / 1000
    x.add(at)
    y.add(point.value)
    xy.add(at * point.value)
    xx.add(at * at)
  }
  const count = points.length
  const slope = (xy.value - (x.value * y.value) / count) / (xx.value - (x.value * x.value) / count)
  return { slope, value: y.value / count - (slope * x.value) / count }
}

function transitions({ points }: SeriesWindow, isOne: (before: number, value: number) => boolean): number {
  return points.filter(({ value }, i) => i > 0 && isOne(points[i - 1]!.value, value)).length
}

export const RATES: Record<string, PromqlFunction> = {
  rate: defineRangeFunction((stretch) => {
    const increase = counted(stretch)
    return increase === null ? null : increase / ((stretch.to - stretch.from) / 1000)
  }),
  increase: defineRangeFunction(counted),
  delta: defineRangeFunction((stretch) => change(stretch, false)),
  irate: defineRangeFunction((stretch) => {
    const last = latest(stretch, true)
    return last && last.difference / last.seconds
  }),
  idelta: defineRangeFunction((stretch) => latest(stretch, false)?.difference ?? null),
  deriv: defineRangeFunction((stretch) =>
    stretch.points.length < 2 ? null : line(stretch, stretch.points[0]!.time).slope,
  ),
  predict_linear: defineRangeFunction(
    (stretch) => {
      if (stretch.points.length < 2) return null
      const { slope, value } = line(stretch, stretch.invocation.time)
      return value + slope * stretch.numbers[0]!
    },
    { after: 1 },
  ),
  changes: defineRangeFunction((stretch) =>
    transitions(stretch, (before, value) => value !== before && !(Number.isNaN(value) && Number.isNaN(before))),
  ),
  resets: defineRangeFunction((stretch) => transitions(stretch, (before, value) => value < before)),
}
