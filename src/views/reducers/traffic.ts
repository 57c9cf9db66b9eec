import type { Ns } from '../../lib/time.ts'
import { firstFrom } from './binary-search.ts'

/**
 * The finished requests on a link, in order of time. Errors are stored as running totals, so the error share of any
 * period takes two look-ups, and nothing has to be discarded when the reader goes back in time.
 */
export interface Traffic {
  times: Ns[]
  errorsUpTo: number[]
}

export const emptyTraffic = (): Traffic => ({ times: [], errorsUpTo: [] })

export function recordTraffic(traffic: Traffic, t: Ns, failed: boolean): void {
  const before = traffic.errorsUpTo.at(-1) ?? 0
  traffic.times.push(t)
  traffic.errorsUpTo.push(before + (failed ? 1 : 0))
}

export interface TrafficWindow {
  finished: number
  failed: number
  /** Finished requests per second of virtual time. */
  rate: number
  /** 0..1; 0 when nothing finished. */
  errorShare: number
}

/**
 * The finished requests in the `span` ns before `now`. Early in a run the period is shorter: the time so far, but at
 * least a second.
 */
export function computeTrafficWindow(traffic: Traffic, now: Ns, span: Ns): TrafficWindow {
  const first = firstFrom(traffic.times.length, (i) => traffic.times[i]!, now - span)
  const finished = traffic.times.length - first
  const failed = (traffic.errorsUpTo.at(-1) ?? 0) - (first > 0 ? traffic.errorsUpTo[first - 1]! : 0)
  const seconds = Math.max(1e9, Math.min(span, now)) / 1e9
  return { finished, failed, rate: finished / seconds, errorShare: finished === 0 ? 0 : failed / finished }
}
