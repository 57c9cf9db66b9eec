import type { Ns } from '../../lib/time.ts'
import type { FunctionAccount } from './ledger.ts'
import { listPrice, type Line } from './bill-lines.ts'
import { computeVcpus, type Rate } from './price-model.ts'
import { CONTAINER_PRICES } from './prices.ts'

/** An average month, as the providers' calculators count it. */
const MONTH_HOURS = 730
export const MONTH_SECONDS = MONTH_HOURS * 3600

/** So many equal containers, and what they use in a month. */
export interface Containers {
  name: string
  count: number
  vcpus: number
  gb: number
  use: Pick<Line, 'rate' | 'amount'>[]
}

/** How many environments were busy at once in the busiest second of a period; null if none ran. */
export function findPeakConcurrency({ busy }: Pick<FunctionAccount, 'busy'>, from: Ns, to: Ns): number | null {
  const bySecond = new Map<number, number>()
  for (const { t, second, seconds } of busy)
    if (t > from && t <= to) bySecond.set(second, (bySecond.get(second) ?? 0) + seconds)
  return bySecond.size === 0 ? null : [...bySecond.values()].reduce((most, one) => Math.max(most, one))
}

/** The cheapest containers with the processors and memory of so many environments. At least one always runs. */
export function findCheapestContainers(
  { settings: { cloud, memoryMb, prices } }: Pick<FunctionAccount, 'settings'>,
  environments: number,
): Containers {
  const { name, sizes, processor, memory } = CONTAINER_PRICES[cloud]
  const own = [computeVcpus(prices, memoryMb), memoryMb / 1024] as const
  const large = sizes.filter(([vcpus, gb]) => vcpus >= own[0] && gb >= own[1])
  const choices = (large.length > 0 ? large : sizes.slice(-1)).map(([vcpus, gb]): Containers => {
    const count = Math.max(1, Math.ceil(environments / Math.min(vcpus / own[0], gb / own[1]) - 1e-9))
    return {
      name,
      count,
      vcpus,
      gb,
      use: [
        { rate: processor, amount: count * vcpus * monthIn(processor) },
        { rate: memory, amount: count * gb * monthIn(memory) },
      ],
    }
  })
  return choices.reduce((best, one) => (usdOf(one) < usdOf(best) ? one : best))
}

const monthIn = ({ unit }: Rate): number => (unit.endsWith('-hour') ? MONTH_HOURS : MONTH_SECONDS)
const usdOf = ({ use }: Containers): number => use.reduce((sum, one) => sum + listPrice(one), 0)
