import type { Ns } from '../../lib/time.ts'
import { add, noSeries, totalAt, type Series } from './series.ts'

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

export const noTally = (): Tally => ({
  count: noSeries(),
  failed: noSeries(),
  ms: noSeries(),
  usd: noSeries(),
  startUsd: noSeries(),
})

export function addTo(tally: Tally, t: Ns, more: Totals): void {
  for (const key of ['count', 'failed', 'ms', 'usd', 'startUsd'] as const) add(tally[key], t, more[key])
}

export const totalsAt = ({ count, failed, ms, usd, startUsd }: Tally, t: Ns): Totals => ({
  count: totalAt(count, t),
  failed: totalAt(failed, t),
  ms: totalAt(ms, t),
  usd: totalAt(usd, t),
  startUsd: totalAt(startUsd, t),
})
