import type { Ns } from '../../lib/time.ts'
import { firstAfter } from '../reducers/binary-search.ts'

/** Amounts over time as running totals, so that the sum of any period takes two look-ups. */
export interface Series {
  times: Ns[]
  totals: number[]
}

export const emptySeries = (): Series => ({ times: [], totals: [] })

export function addToSeries({ times, totals }: Series, t: Ns, amount: number): void {
  const total = (totals.at(-1) ?? 0) + amount
  if (times.at(-1) === t) totals[totals.length - 1] = total
  else {
    times.push(t)
    totals.push(total)
  }
}

export function totalAt({ times, totals }: Series, t: Ns): number {
  const count = firstAfter(times.length, (i) => times[i]!, t)
  return count === 0 ? 0 : totals[count - 1]!
}
