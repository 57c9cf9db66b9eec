import { findCheapestContainers } from './containers.ts'
import type { Ledger } from './ledger.ts'
import type { Rate } from './price-model.ts'

/** The rates that a run was billed by, and those of the containers that it is compared with. */
export function billedRates({ accounts, standing, functions }: Ledger): { owner: string; rate: Rate }[] {
  const all = [
    ...[...accounts.values()].map(({ owner, rate }) => ({
      owner: functions.get(owner)?.settings.prices.name ?? owner,
      rate,
    })),
    ...standing.map(({ owner, rate }) => ({
      owner: `${functions.get(owner)!.settings.prices.name}, provisioned environments`,
      rate,
    })),
    ...[...functions.values()].flatMap((account) => {
      const { name, use } = findCheapestContainers(account, 1)
      return use.map(({ rate }) => ({ owner: name, rate }))
    }),
  ]
  const seen = new Set<string>()
  return all.filter(({ owner, rate }) => {
    const text = `${owner} ${rateText(rate)}`
    return seen.has(text) ? false : seen.add(text)
  })
}

const EXACT = new Intl.NumberFormat('en', { minimumFractionDigits: 2, maximumFractionDigits: 12 })

/** $0.20 per million requests; $0.0000166667 per GB-second */
export const rateText = ({ usd, per, unit }: Rate): string =>
  `$${EXACT.format(usd)} per ${per === 1 ? unit : `million ${unit}s`}`
