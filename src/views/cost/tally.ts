import type { Ns } from '../../lib/time.ts'
import { addToSeries, emptySeries, totalAt, type Series } from './series.ts'

/** Some calls or messages: their number, how many failed, their billed time, their list price, and that of their cold starts. */
export interface Totals {
  count: number
  failed: number
  ms: number
  usd: number
  startUsd: number
}

/** The same over time. */
export type Tally = Record<keyof Totals, Series>

export const emptyTally = (): Tally => ({
  count: emptySeries(),
  failed: emptySeries(),
  ms: emptySeries(),
  usd: emptySeries(),
  startUsd: emptySeries(),
})

export function addTo(tally: Tally, t: Ns, more: Totals): void {
  for (const key of ['count', 'failed', 'ms', 'usd', 'startUsd'] as const) addToSeries(tally[key], t, more[key])
}

export const totalsAt = ({ count, failed, ms, usd, startUsd }: Tally, t: Ns): Totals => ({
  count: totalAt(count, t),
  failed: totalAt(failed, t),
  ms: totalAt(ms, t),
  usd: totalAt(usd, t),
  startUsd: totalAt(startUsd, t),
})
