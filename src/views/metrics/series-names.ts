import type { LabelSet } from './questions.ts'

/** As Prometheus writes a series: up{job="orders"}. */
export function fullName(labels: LabelSet): string {
  const { __name__: name = '', ...others } = labels
  const pairs = Object.entries(others)
  return pairs.length === 0 && name !== ''
    ? name
    : `${name}{${pairs.map(([label, value]) => `${label}=${JSON.stringify(value)}`).join(', ')}}`
}

/** What tells each of some series from the others: the labels that differ, and the whole name where that is nothing. */
export function distinctSeriesNames(series: readonly LabelSet[]): string[] {
  const labels = [...new Set(series.flatMap((one) => Object.keys(one)))]
  const telling = labels.filter((label) => series.some((one) => one[label] !== series[0]![label]))
  if (telling.length === 0) return series.map(fullName)
  return series.map(
    (one) =>
      telling
        .filter((label) => one[label] !== undefined)
        .map((label) => (telling.length === 1 || label === '__name__' ? one[label]! : `${label}=${one[label]}`))
        .join(', ') || fullName(one),
  )
}
