import type { Ns } from '../../lib/time.ts'
import type { Ledger } from './ledger.ts'
import { listPrice } from './bill-lines.ts'
import { standingAt } from './month.ts'
import { totalsAt, type Totals } from './tally.ts'

/** What a million calls or messages cost if they are like the `count` so far: US dollars, without the free tier. */
export interface UnitPrice {
  count: number
  failed: number
  perMillion: number
  withColdStarts: number
}

/** The prices of one function. None of them depends on how long the lab has been idle. */
export interface FunctionPrice {
  name: string
  memoryMb: number
  /** The billed time of an average call, without its cold start. */
  averageMs: number
  calls: UnitPrice | null
  /** Includes receiving and deleting the messages. Sending them is the sender's cost. */
  messages: UnitPrice | null
  /** What its provisioned environments cost a month, busy or not. */
  provisioned: number
}

export function functionPrices(ledger: Ledger, now: Ns): FunctionPrice[] {
  const standing = standingAt(ledger, now)
  return [...ledger.functions].map(([name, account]) => {
    const calls = totalsAt(account.calls, now)
    return {
      name,
      memoryMb: account.settings.memoryMb,
      averageMs: calls.count === 0 ? 0 : calls.ms / calls.count,
      calls: unitPrice(calls),
      messages: unitPrice(totalsAt(account.messages, now)),
      provisioned: standing.filter(({ owner }) => owner === name).reduce((sum, line) => sum + listPrice(line), 0),
    }
  })
}

const unitPrice = ({ count, failed, usd, startUsd }: Totals): UnitPrice | null =>
  count === 0
    ? null
    : { count, failed, perMillion: (usd / count) * 1e6, withColdStarts: ((usd + startUsd) / count) * 1e6 }
