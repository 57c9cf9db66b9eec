import type { LabEvent } from '../../contract/events.ts'
import type { Lab } from '../../contract/lab.ts'
import type { Ns } from '../../lib/time.ts'
import { computePeriodBill, CAUSE_WORDS, CAUSES, ledger, moneyText, type Bill } from '../../views/cost/index.ts'

/** What the functions of a run cost, if its lab has any. */
export class FunctionCostTracker {
  readonly #ledger = ledger.create()
  readonly #hasFunctions: boolean

  constructor(lab: Lab) {
    this.#hasFunctions = lab.services.some((service) => service.function)
  }

  take(events: readonly LabEvent[]): void {
    if (this.#hasFunctions) ledger.apply(this.#ledger, events)
  }

  bill(end: Ns): Bill | null {
    return this.#hasFunctions && end > 0 ? computePeriodBill(this.#ledger, 0, end) : null
  }
}

/** The bill in a line or two. */
export function billText({ month, free, causes, containers }: Bill): string {
  const parts = CAUSES.filter((cause) => causes[cause] > 0)
    .sort((a, b) => causes[b] - causes[a])
    .map((cause) => `${CAUSE_WORDS[cause].toLowerCase()} ${moneyText(causes[cause])}`)
  const off = free > 0 ? `, less ${moneyText(free)} of free tier` : ''
  const instead =
    containers.of.length > 0 ? `\nThe same load on always-on containers: ${moneyText(containers.month)}` : ''
  return `At this rate, a month costs ${moneyText(month)}${parts.length > 0 ? ` (${parts.join(', ')}${off})` : ''}${instead}`
}
