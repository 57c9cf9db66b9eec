import { type Ns } from '../../lib/time.ts'
import { createCostComparison, findBreakEven, type Comparison } from './compare.ts'
import { MONTH_SECONDS } from './containers.ts'
import type { Cause, Ledger } from './ledger.ts'
import { listPrice, computeMonthlyPrice } from './bill-lines.ts'
import { extrapolateMonth, type Month } from './month.ts'
import { totalAt } from './series.ts'

export type ByCause = Record<Cause, number>

/** What a month costs if all of it goes like a period of the run, in US dollars. */
export interface Bill {
  /** What is left to pay after the free tier. */
  month: number
  /** What the free tier takes off. */
  free: number
  /**
   * A month without the free tier: by cause, and by function (and the queues and tables that the lab uses), the dearest
   * first.
   */
  causes: ByCause
  owners: { name: string; month: number; causes: ByCause }[]
  /** How many requests functions finished, and how many of them in a second. */
  requests: number
  rate: number
  /** What the period itself cost, without a free tier. */
  spent: number
  /** The same load on containers that always run. `of`: those instead of each function that has run. */
  containers: { month: number; of: Comparison['of'] }
  /** From how many requests per second on containers are cheaper: 0 at any load, null at none. */
  cheaperFrom: number | null
}

export const computePeriodBill = (ledger: Ledger, from: Ns, to: Ns): Bill =>
  computeMonthlyBill(ledger, extrapolateMonth(ledger, from, to))

export function computeMonthlyBill(ledger: Ledger, like: Month): Bill {
  const { from, to, seconds } = like
  const month = [...like.used, ...like.standing]
  const causes = nothing()
  const owners = new Map<string, ByCause>()
  for (const line of month) {
    const own = owners.get(line.owner) ?? nothing()
    owners.set(line.owner, own)
    for (const sums of [causes, own]) sums[line.cause] += listPrice(line)
  }
  const [listed, toPay] = [total(causes), computeMonthlyPrice(month)]
  const requests = [...ledger.functions.values()].reduce(
    (sum, { calls }) => sum + totalAt(calls.count, to) - totalAt(calls.count, from),
    0,
  )
  const compare = createCostComparison(ledger, like)
  const { containers, of } = compare(1)
  const times = of.length === 0 ? null : findBreakEven(compare)
  return {
    month: toPay,
    free: listed - toPay,
    causes,
    spent: listed * (seconds / MONTH_SECONDS),
    requests,
    rate: requests / seconds,
    containers: { month: containers, of },
    owners: [...owners]
      .map(([name, causes]) => ({ name, month: total(causes), causes }))
      .sort((a, b) => b.month - a.month || (a.name < b.name ? -1 : 1)),
    cheaperFrom: times === null ? null : times * (requests / seconds),
  }
}

const nothing = (): ByCause => ({ compute: 0, requests: 0, starts: 0, retries: 0, provisioned: 0, messages: 0 })
const total = (causes: ByCause): number => Object.values(causes).reduce((sum, one) => sum + one, 0)
