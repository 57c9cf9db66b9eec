import { SECOND, type Ns } from '../../lib/time.ts'
import { firstAfter, type TimeRange } from '../reducers/index.ts'
import type { ServiceCalls } from './service-calls.ts'

export const PERCENTILES = [50, 95, 99] as const

/** Rate, errors and duration of some calls. What cannot be known without a call is null. */
export interface CallStats {
  requests: number
  /** Calls a second. */
  rate: number
  /** The share that failed, 0 to 1. */
  errors: number | null
  /** One duration for each of PERCENTILES. */
  took: readonly Ns[] | null
}

/** Of the calls that ended after `from`, up to and including `to`. */
export function computeCallStats({ ended, took, failures }: ServiceCalls, { from, to }: TimeRange): CallStats {
  const timeOf = (i: number): Ns => ended[i]!
  const [first, last] = [firstAfter(ended.length, timeOf, from), firstAfter(ended.length, timeOf, to)]
  const requests = last - first
  if (requests <= 0) return { requests: 0, rate: 0, errors: null, took: null }
  return {
    requests,
    rate: requests / ((to - from) / SECOND),
    errors: (failures[last]! - failures[first]!) / requests,
    took: took.percentiles(PERCENTILES, first, last),
  }
}

/** The figures of the `window` before each of the `times`. */
export interface ServiceRates {
  times: Ns[]
  rate: number[]
  errors: (number | null)[]
  /** One list for each of PERCENTILES. */
  took: (Ns | null)[][]
}

/** At each multiple of `window` in a range, and at its end. */
export function computeServiceRates(calls: ServiceCalls, { from, to }: TimeRange, window: Ns): ServiceRates {
  const times: Ns[] = []
  for (let t = (Math.floor(from / window) + 1) * window; t < to; t += window) times.push(t)
  times.push(to)
  const points = times.map((t) => computeCallStats(calls, { from: t - window, to: t }))
  return {
    times,
    rate: points.map(({ rate }) => rate),
    errors: points.map(({ errors }) => errors),
    took: PERCENTILES.map((_, i) => points.map(({ took }) => took?.[i] ?? null)),
  }
}
