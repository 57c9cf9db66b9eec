import { SECOND, type Ns } from '../../lib/time.ts'
import { firstAfter, type TimeRange } from '../reducers/index.ts'
import type { Calls } from './service-calls.ts'

/** After this long without a request in flight, the next request counts as new traffic. */
const PAUSE = 10 * SECOND
/** Of traffic that never pauses, the last minute counts, as in `rate(...[1m])`. */
const MAX_BURST_NS = 60 * SECOND
/** One request that takes 2 ms is not a rate of 500 a second. */
const MIN_BURST_NS = SECOND

/** The range of the last burst of requests that ended by `now`, however long ago; null if none has ended. */
export function latestTraffic({ all }: Calls, now: Ns): TimeRange | null {
  const last = firstAfter(all.length, (i) => all[i]!.end!, now) - 1
  if (last < 0) return null
  const to = all[last]!.end!
  let from = to
  for (let i = last; i >= 0 && from > to - MAX_BURST_NS && all[i]!.end! > from - PAUSE; i--)
    // A range excludes its start, and a refused call can end at the instant at which it begins.
    from = Math.min(from, all[i]!.start - 1)
  return { from: Math.max(0, to - MAX_BURST_NS, Math.min(from, to - MIN_BURST_NS)), to }
}
