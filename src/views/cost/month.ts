import { SECOND, type Ns } from '../../lib/time.ts'
import { firstAfter } from '../reducers/binary-search.ts'
import { MONTH_SECONDS } from './containers.ts'
import type { Ledger } from './ledger.ts'
import { listBillLines, type Line } from './bill-lines.ts'

/** What a month uses if all of it is like a period of the run. */
export interface Month {
  from: Ns
  to: Ns
  /** How much of the month that period stands for. */
  seconds: number
  /** What grows with the load, and what is billed whatever the load. */
  used: Line[]
  standing: Line[]
}

/** A month like the time from `from` to `to`, idle or not. */
export function extrapolateMonth(ledger: Ledger, from: Ns, to: Ns): Month {
  const seconds = (to - from) / SECOND
  const { used, standing } = listBillLines(ledger, from, to)
  return { from, to, seconds, used: projected(used, seconds), standing: projected(standing, seconds) }
}

/** Three clicks within a second stand for three requests a minute, not for three a second. */
const MIN_PERIOD_SECONDS = 60

/** A month like the traffic up to `now`. Idle time before the first call and after the last does not count. */
export function monthOfTraffic(ledger: Ledger, now: Ns): Month {
  const series = [
    ...[...ledger.functions.values()].map(({ calls }) => calls.count),
    ...[...ledger.accounts.values()].filter(({ cause }) => cause === 'messages').map(({ used }) => used),
  ]
  const ends = series.flatMap(({ times }) => {
    const count = firstAfter(times.length, (i) => times[i]!, now)
    return count === 0 ? [] : [times[0]!, times[count - 1]!]
  })
  // A period excludes its start.
  const [from, to] = ends.length === 0 ? [now, now] : [Math.min(...ends) - 1, Math.max(...ends)]
  const seconds = Math.max(MIN_PERIOD_SECONDS, (to - from) / SECOND)
  const used = projected(listBillLines(ledger, from, to).used, seconds)
  return { from, to, seconds, used, standing: standingAt(ledger, now) }
}

/** A month of the environments that are provisioned at `t`. */
export const standingAt = ({ standing }: Ledger, t: Ns): Line[] =>
  standing
    .filter(({ from, to }) => from <= t && (to === null || to > t))
    .map(({ owner, rate, perSecond }) => ({ owner, cause: 'provisioned', rate, amount: perSecond * MONTH_SECONDS }))

const projected = (lines: readonly Line[], seconds: number): Line[] =>
  lines.map((line) => ({ ...line, amount: line.amount * (MONTH_SECONDS / seconds) }))
