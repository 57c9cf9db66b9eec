import type { LabelSet } from '../questions.ts'

/** How many values fell into each bucket at each time, from the lowest bucket. */
export interface HeatmapData {
  buckets: string[]
  counts: number[][]
  most: number
}

/** The buckets of a histogram count all values up to their end: what one has more than the one below fell into it. */
export function buildHeatmap(
  series: readonly { name: string; labels: LabelSet; values: readonly (number | null)[] }[],
): HeatmapData {
  const endOf = ({ name, labels }: { name: string; labels: LabelSet }): number =>
    Number((labels['le'] ?? name).replace('+Inf', 'Infinity'))
  const isHistogram = series.length > 0 && series.every((one) => !Number.isNaN(endOf(one)))
  const sorted = isHistogram ? series.toSorted((a, b) => endOf(a) - endOf(b)) : [...series]
  const counts = sorted.map(({ values }, i) =>
    values.map((value, t) => Math.max(0, (value ?? 0) - (isHistogram ? (sorted[i - 1]?.values[t] ?? 0) : 0))),
  )
  return {
    buckets: sorted.map(({ name, labels }) => (isHistogram ? (labels['le'] ?? name) : name)),
    counts,
    most: Math.max(0, ...counts.flat()),
  }
}
