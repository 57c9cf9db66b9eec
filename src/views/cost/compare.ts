import { busiest, containersFor, type Containers } from './containers.ts'
import type { Ledger } from './ledger.ts'
import { priceOf } from './lines.ts'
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
export function comparison(ledger: Ledger, { from, to, used, standing }: Month): (times: number) => Comparison {
  const functions = [...ledger.functions].flatMap(([instead, account]) => {
    const environments = busiest(account, from, to)
    return environments === null ? [] : [{ instead, account, environments }]
  })
  return (times) => {
    const load = used.map((line) => ({ ...line, amount: line.amount * times }))
    const of = functions.map(({ instead, account, environments }) => ({
      instead,
      ...containersFor(account, environments * times),
    }))
    return {
      functions: priceOf([...load, ...standing]),
      containers: priceOf([...of.flatMap(({ use }) => use), ...load.filter(({ cause }) => cause === 'messages')]),
      of,
    }
  }
}

/** Loads to try: up to a hundred thousand times that of the run, and down to a thousandth of it. */
const [LEAST, MOST, STEP] = [1e-3, 1e5, 1.06]

/**
 * From how many times the load on containers stay cheaper: 0 at any load, null at none. They come in whole numbers, so
 * the two may cross more than once.
 */
export function crossing(compare: (times: number) => Comparison): number | null {
  const isCheaper = (times: number): boolean => {
    const { functions, containers } = compare(times)
    return containers < functions
  }
  if (!isCheaper(MOST)) return null
  let times = MOST
  while (times > LEAST && isCheaper(times / STEP)) times /= STEP
  return times > LEAST ? times : 0
}
