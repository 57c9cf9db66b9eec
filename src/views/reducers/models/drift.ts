import type { Distribution } from '../../../contract/model-card.ts'

/** How far values have moved from the training data. Source: https://www.alibabacloud.com/help/doc-detail/283802.htm */
export const DRIFT = { some: 0.1, much: 0.25 }
export type DriftBand = 'little' | 'some' | 'much'
export const classifyDrift = (psi: number): DriftBand =>
  psi < DRIFT.some ? 'little' : psi <= DRIFT.much ? 'some' : 'much'

/**
 * The latest values are compared, and only once there are this many. With few values chance alone makes a difference:
 * with five parts and a hundred values it exceeds 0.1 once in twenty times. Source:
 * https://rdrr.io/cran/scorecraft/man/scr_psi.html
 */
export const DRIFT_VALUES = { least: 100, most: 200 }

const PARTS = 5
/** The share of a part without any value, for which the logarithm has none. */
const NEXT_TO_NOTHING = 0.001

/**
 * The Population Stability Index: the sum of (p - q) ln(p / q) over the parts of a distribution; null for too few
 * values.
 */
export function computePsi(training: Distribution, values: readonly (number | string)[]): number | null {
  if (values.length < DRIFT_VALUES.least) return null
  const parts = 'shares' in training ? byValue(training.shares, values) : byQuantile(training.quantiles, values)
  return parts.reduce((sum, [expected, found]) => {
    const [p, q] = [Math.max(found, NEXT_TO_NOTHING), Math.max(expected, NEXT_TO_NOTHING)]
    return sum + (p - q) * Math.log(p / q)
  }, 0)
}

type Part = [expected: number, found: number]

/** What the training data did not have is a part of its own. */
function byValue(shares: readonly [string, number][], values: readonly (number | string)[]): Part[] {
  const counts = new Map<string, number>()
  for (const value of values) counts.set(nameOf(value), (counts.get(nameOf(value)) ?? 0) + 1)
  const parts = joined(shares.map(([value, share]): Part => [share, (counts.get(nameOf(value)) ?? 0) / values.length]))
  return [...parts, [0, Math.max(0, 1 - parts.reduce((sum, [, found]) => sum + found, 0))]]
}

/** The log has 1 and 0 for the true and false of a card. */
const nameOf = (value: number | string): string => (value === 'true' ? '1' : value === 'false' ? '0' : String(value))

/** Joins neighbours, such as the hours of a day, until each part is large enough to compare. */
function joined(parts: readonly Part[]): Part[] {
  const large: Part[] = []
  for (const [expected, found] of parts) {
    const last = large.at(-1)
    if (last && last[0] < 1 / PARTS) large[large.length - 1] = [last[0] + expected, last[1] + found]
    else large.push([expected, found])
  }
  return large
}

function byQuantile(quantiles: readonly number[], values: readonly (number | string)[]): Part[] {
  const edges = [...new Set(Array.from({ length: PARTS - 1 }, (_, i) => quantileAt(quantiles, (i + 1) / PARTS)))]
  const numbers = values.map(Number)
  const expected = [...edges.map((edge) => shareUpTo(quantiles, edge)), 1]
  const found = [...edges.map((edge) => numbers.filter((value) => value <= edge).length / numbers.length), 1]
  return expected.map((share, i): Part => [share - (expected[i - 1] ?? 0), found[i]! - (found[i - 1] ?? 0)])
}

function quantileAt(quantiles: readonly number[], share: number): number {
  const place = share * (quantiles.length - 1)
  const [low, high] = [quantiles[Math.floor(place)]!, quantiles[Math.ceil(place)]!]
  return low + (high - low) * (place - Math.floor(place))
}

/** The share of the training data that is not above a value. */
function shareUpTo(quantiles: readonly number[], value: number): number {
  const last = quantiles.findLastIndex((one) => one <= value)
  const [low, high] = [quantiles[last]!, quantiles[last + 1]]
  return (last + (high === undefined ? 0 : (value - low) / (high - low))) / (quantiles.length - 1)
}
