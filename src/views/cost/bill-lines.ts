import { SECOND, type Ns } from '../../lib/time.ts'
import type { Account, Cause, Ledger } from './ledger.ts'
import { usdPerUnit, type FreeTier, type Rate } from './price-model.ts'
import { totalAt } from './series.ts'

/** One thing on a bill: `amount` units of `rate`. */
export interface Line {
  owner: string
  cause: Cause
  rate: Rate
  amount: number
}

/** What a period of the run used, and what was billed merely for being there: more load would not change the latter. */
export function listBillLines({ accounts, standing }: Ledger, from: Ns, to: Ns): { used: Line[]; standing: Line[] } {
  const usedOf = ({ owner, cause, rate, used }: Account): Line => ({
    owner,
    cause,
    rate,
    amount: totalAt(used, to) - (from > 0 ? totalAt(used, from) : 0),
  })
  return {
    used: [...accounts.values()].map(usedOf).filter(({ amount }) => amount !== 0),
    standing: standing
      .filter((one) => one.from < to && (one.to ?? to) > from)
      .map((one) => ({
        owner: one.owner,
        cause: 'provisioned',
        rate: one.rate,
        amount: ((Math.min(to, one.to ?? to) - Math.max(from, one.from)) / SECOND) * one.perSecond,
      })),
  }
}

export const listPrice = ({ rate, amount }: Pick<Line, 'rate' | 'amount'>): number => amount * usdPerUnit(rate)

/** What a month costs after the free tier. All use of one free amount gets the same share of it. */
export function computeMonthlyPrice(month: readonly Pick<Line, 'rate' | 'amount'>[]): number {
  const used = new Map<FreeTier, number>()
  for (const {
    rate: { free },
    amount,
  } of month)
    if (free) used.set(free, (used.get(free) ?? 0) + amount)
  const share = ({ free }: Rate): number => (free ? 1 - Math.min(1, free.amount / used.get(free)!) : 1)
  return month.reduce((sum, line) => sum + listPrice(line) * share(line.rate), 0)
}

/** What the run has cost until `t` without a free tier, by cause. */
export function spentAt(ledger: Ledger, t: Ns): Partial<Record<Cause, number>> {
  const spent: Partial<Record<Cause, number>> = {}
  const { used, standing } = listBillLines(ledger, 0, t)
  for (const line of [...used, ...standing]) spent[line.cause] = (spent[line.cause] ?? 0) + listPrice(line)
  return spent
}
