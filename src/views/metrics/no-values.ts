type Values = readonly (number | null)[]

/** Why a chart of these series would be empty; null if there is something to draw. */
export function whyNoValues(series: readonly { values: Values }[]): string | null {
  const some = (test: (value: number | null) => boolean): boolean => series.some(({ values }) => values.some(test))
  if (some(Number.isFinite)) return null
  if (some(Number.isNaN))
    return 'Every value is NaN, as ratios and percentiles are when there are no requests. Send some requests, or zoom out on the time bar.'
  if (some((value) => value !== null)) return 'Every value is infinite. Does the query divide by zero?'
  return 'Nothing was measured in this time range. Let the lab run for longer, or zoom out on the time bar.'
}
