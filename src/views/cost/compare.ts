import { findPeakConcurrency, findCheapestContainers, type Containers } from './containers.ts'
import type { Ledger } from './ledger.ts'
import { computeMonthlyPrice } from './bill-lines.ts'
import type { Month } from './month.ts'

/**
 * What a month costs on functions, and on containers that always run. `of`: the containers instead of each function.
 */
export interface Comparison {
  functions: number
  containers: number
  of: (Containers & { instead: string })[]
}

/** Compares the two for `times` the load of a month. Queues and tables cost the same on both. */
export function createCostComparison(
  ledger: Ledger,
  { from, to, used, standing }: Month,
): (times: number) => Comparison {
  const functions = [...ledger.functions].flatMap(([instead, account]) => {
    const environments = findPeakConcurrency(account, from, to)
    return environments === null ? [] : [{ instead, account, environments }]
  })
  return (times) => {
    const load = used.map((line) => ({ ...line, amount: line.amount * times }))
    const of = functions.map(({ instead, account, environments }) => ({
      instead,
      ...findCheapestContainers(account, environments * times),
    }))
    return {
      functions: computeMonthlyPrice([...load, ...standing]),
      containers: computeMonthlyPrice([
        ...of.flatMap(({ use }) => use),
        ...load.filter(({ cause }) => cause === 'messages'),
      ]),
      of,
    }
  }
}

/** Loads to try: up to a hundred thousand times that of the run, and down to a thousandth of it. */
const [MIN_FACTOR, MAX_FACTOR, STEP] = [1e-3, 1e5, 1.06]

/**
 * From how many times the load on containers stay cheaper: 0 at any load, null at none. They come in whole numbers, so
 * the two may cross more than once.
 */
export function findBreakEven(compare: (times: number) => Comparison): number | null {
  const isCheaper = (times: number): boolean => {
    const { functions, containers } = compare(times)
    return containers < functions
  }
  if (!isCheaper(MAX_FACTOR)) return null
  let times = MAX_FACTOR
  while (times > MIN_FACTOR && isCheaper(times / STEP)) times /= STEP
  return times > MIN_FACTOR ? times : 0
}
