type Values = readonly (number | null)[]
type Calc = (values: readonly number[], all: Values) => number | null

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
const isEmpty = (values: readonly number[]): boolean => values.length === 0

/**
 * One number from the values of a series, by Grafana's names. Source:
 * https://grafana.com/docs/grafana/latest/panels-visualizations/query-transform-data/calculation-types/
 */
const CALCS: Record<string, Calc> = {
  lastNotNull: (values) => values.at(-1) ?? null,
  last: (_values, all) => all.at(-1) ?? null,
  firstNotNull: (values) => values[0] ?? null,
  first: (_values, all) => all[0] ?? null,
  min: (values) => (isEmpty(values) ? null : Math.min(...values)),
  max: (values) => (isEmpty(values) ? null : Math.max(...values)),
  mean: (values) => (isEmpty(values) ? null : sum(values) / values.length),
  sum,
  count: (_values, all) => all.length,
  range: (values) => (isEmpty(values) ? null : Math.max(...values) - Math.min(...values)),
  diff: (values) => (isEmpty(values) ? null : values.at(-1)! - values[0]!),
  delta: (values) =>
    values.reduce(
      (total, value, i) => (i === 0 ? 0 : total + (value >= values[i - 1]! ? value - values[i - 1]! : value)),
      0,
    ),
}
const OTHER_NAMES: Record<string, string> = { current: 'lastNotNull', avg: 'mean', total: 'sum' }

const calcNamed = (name: string): Calc | undefined => CALCS[OTHER_NAMES[name] ?? name]
export const isCalc = (name: string): boolean => calcNamed(name) !== undefined

export function reduceValues(name: string, values: Values): number | null {
  const known = values.filter((value) => value !== null && !Number.isNaN(value)) as number[]
  return (calcNamed(name) ?? CALCS['lastNotNull']!)(known, values)
}
